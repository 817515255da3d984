-------------------------------- MODULE State --------------------------------
(* The state: the nodes with their memory and disks, and a record of all messages. The *)
(* other modules define what may change it.                                            *)
(*                                                                                     *)
(* There is no network. Messages can be lost, repeated, reordered and delayed without  *)
(* limit, so a message that was sent once can be received at any time, any number of   *)
(* times, or never. If a later message includes an earlier one (an acknowledgement up  *)
(* to 7 includes one up to 5), only the greatest is kept.                              *)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
  Node,     \* the voters of the group
  None,     \* no node
  MaxTerm   \* a bound, so that the number of states is finite

Term == 1 .. MaxTerm

VARIABLES
  \* The memory of each node: RaftState, RoleState and RaftLog in dev.usher.raft.core.
  term, vote, role, log, commit,
  \* The disk of each node, and its writes in flight, oldest first (DurabilityTracker).
  \* Each is an image [term, vote, log] of what a restart would find.
  disk, queue,
  \* Messages of elections (Election).
  preAsks, preVotes, handOvers, asks, votes,
  \* By term: the log that its leader has sent, and who acknowledged how much (Replication).
  lead, acks,
  \* Reads: requested, accepted by a leader, and granted; the confirmed rounds (ReadIndex).
  asked, reads, rounds, grants,
  \* Known only to an observer of all nodes: every committed entry, with the term of the
  \* leader that committed it (Safety).
  committed

memory   == <<term, vote, role, log, commit>>
storage  == <<disk, queue>>
campaign == <<preAsks, preVotes, handOvers, asks, votes>>
leading  == <<lead, acks>>
reading  == <<asked, reads, rounds, grants>>
vars     == <<memory, storage, campaign, leading, reading, committed>>

Max(a, b) == IF a > b THEN a ELSE b
Min(a, b) == IF a < b THEN a ELSE b

(* A log is a sequence of entries [term, value]. Index 0 has term 0. *)
NoOp == 0
TermAt(entries, index) == IF index = 0 THEN 0 ELSE entries[index].term
LastTerm(entries) == TermAt(entries, Len(entries))

(* The last index up to which two logs are equal. *)
Agreement(a, b) ==
  LET common == 0 .. Min(Len(a), Len(b))
      differ == {i \in common \ {0} : a[i] # b[i]}
  IN  IF a = b \/ differ = {} THEN Min(Len(a), Len(b))
      ELSE (CHOOSE i \in differ : \A j \in differ : i <= j) - 1

(* Quorum: any two majorities of voters overlap. *)
IsQuorum(nodes) == 2 * Cardinality(nodes) > Cardinality(Node)

------------------------------------------------------------------------------
(* The disk (DurabilityTracker). *)

(* What a restart would find if the node's memory were on disk. *)
NewImage(n) == [term |-> term'[n], vote |-> vote'[n], log |-> log'[n]]

(* One Output.Persist. Ends every step that changed persistent state. *)
LastAsked(n) == IF queue[n] = <<>> THEN disk[n] ELSE queue[n][Len(queue[n])]
Persist(n) == queue' = [queue EXCEPT ![n] = Append(@, NewImage(n))]

(* The current term and vote are durable, so the node may respond in this term. *)
IsHardStateDurable(n) == disk[n].term = term[n] /\ disk[n].vote = vote[n]

(* The log is durable up to here. Writes in flight count too, since one of them may  *)
(* truncate the log: an index can be written, truncated and written again before the *)
(* first write is confirmed.                                                         *)
DurableIndex(n) ==
  LET images == {disk[n].log} \cup {queue[n][i].log : i \in DOMAIN queue[n]}
      agree  == {Agreement(image, log[n]) : image \in images}
  IN  CHOOSE i \in agree : \A j \in agree : i <= j

(* Input.Persisted: the first `count` writes in flight are durable. *)
Written(n, count) ==
  /\ count \in DOMAIN queue[n]
  /\ disk' = [disk EXCEPT ![n] = queue[n][count]]
  /\ queue' = [queue EXCEPT ![n] = SubSeq(@, count + 1, Len(@))]
  /\ UNCHANGED <<memory, campaign, leading, reading, committed>>

(* The node restarts with what its disk has (RecoveredState). Of the writes in flight, *)
(* the first `survivors` are durable. The commit index is not stored.                  *)
Restart(n, survivors) ==
  LET found == IF survivors = 0 THEN disk[n] ELSE queue[n][survivors]
  IN  /\ survivors \in 0 .. Len(queue[n])
      /\ disk'   = [disk   EXCEPT ![n] = found]
      /\ queue'  = [queue  EXCEPT ![n] = <<>>]
      /\ term'   = [term   EXCEPT ![n] = found.term]
      /\ vote'   = [vote   EXCEPT ![n] = found.vote]
      /\ log'    = [log    EXCEPT ![n] = found.log]
      /\ role'   = [role   EXCEPT ![n] = "FOLLOWER"]
      /\ commit' = [commit EXCEPT ![n] = 0]
      /\ UNCHANGED <<campaign, leading, reading, committed>>

------------------------------------------------------------------------------
Init ==
  /\ term   = [n \in Node |-> 0]
  /\ vote   = [n \in Node |-> None]
  /\ role   = [n \in Node |-> "FOLLOWER"]
  /\ log    = [n \in Node |-> <<>>]
  /\ commit = [n \in Node |-> 0]
  /\ disk   = [n \in Node |-> [term |-> 0, vote |-> None, log |-> <<>>]]
  /\ queue  = [n \in Node |-> <<>>]
  /\ preAsks = {} /\ preVotes = {} /\ handOvers = {} /\ asks = {} /\ votes = {}
  /\ lead   = [t \in Term |->
                 [node |-> None, log |-> <<>>, inherited |-> 0, counted |-> 0, round |-> 0]]
  /\ acks   = [t \in Term |-> [n \in Node |-> 0]]
  /\ rounds = [t \in Term |-> [n \in Node |-> 0]]
  /\ asked = {} /\ reads = {} /\ grants = {}
  /\ committed = <<>>
==============================================================================
