# Messages that have nothing to do with tickets. The model needs examples of them to reject others.
intents:
  out_of_scope:
    description: Anything else
    examples: ["What will the weather be like?"]
    when: { unknown: 1900, opening: 150, question: 160, offer: 130, answer: 110, confirmation_request: 80, booking_suggestion: 60, done: 70, failed: 10, anything_else: 80 }
    templates:
      - "<elsewhere>"
      - "<i_want_to> <errand> [<where_when>]"
      - "<can_you> <errand> [<where_when>]"
      - "[<hello_ok>] [i want you to|you should|now|i also want to|i would also like to|could you also|can you also] <errand> [<where_when>]"
      - "[<hello_ok>] (i am looking for|i need|find me|can you find [me]|search for|get me|i want|i am searching for|help me find|i want to find|show me|look for|please find|i would also like|i also need|i am after|i want to find|could you search for|book me|i want to book|reserve me|<can_you> get me|looking for) <place> [<where_when>] [please]"
      - "[<hello_ok>] <question> [<where_when>]"
      - "(what is|what are|tell me|check|show me|i want to know|do you know|i need|give me|find out|can you tell me|how is|could you check|let me know|please tell me) <fact> [<where_when>]"
      - "(who|what|which|where|when|why|how) (is|was|are|were|did|does|do|can|has|will|would|many|much|far|old|tall|big|long) [the|a|an] * [* *] (*|of * *|in *|the * *|of the *|a *|made of|to * *|mean|in the world|called)"
      - "(is|are|was|did|does|do|can|should|has|have) (it|the|a|there|*|people|my|your) * [* *] (*|of * *|in *|than *|for *|to * *|a *)"
      - "(explain|describe|define|compare|calculate|name|list|convert|translate|spell|summarize) (*|the * * *|what * *|how to * *|a * and a *)"
      - "[can you] (tell|teach|show|give) me (about|how to|something about|the|a list of|what|why|who) (*|* *|* of *|the * of *|* the *)"
      - "(by the way|before i forget|one more thing|quick question|unrelated but|while you are at it) (<question>|<can_you> <errand>)"
      - "(who|which team) (won|lost|scored in|is leading) the (game|match|race|election|league|*) [last night|yesterday]"
      - "my (phone|laptop|car|printer|internet|boiler|bike) (is broken|will not start|stopped working|is making a noise|keeps *) [what should i do]"
      - "(how do i|how can i|what is the best way to) (fix|clean|cook|learn|install|grow|repair|remove|build) [a|my|the] * [*|from *]"
      - "(write|draft|compose|proofread) [me] (a|an|my) (poem|essay|speech|cover letter|script|homework) [about *|for *]"
      - "* * *"
      - "* * * * *"
