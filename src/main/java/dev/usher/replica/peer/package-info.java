/**
 * Communication between nodes over gRPC: the stream for Raft messages and forwarded proposals, and
 * requests such as status and leadership transfer ({@code peer_service.proto}). Start with {@link
 * dev.usher.replica.peer.PeerTransport}; {@code GrpcPeerTransport} is the calling side, {@code
 * PeerServer} the answering one, and {@code KnownNodes} says whom both talk to. May depend on
 * {@code raft}, {@code replica} and {@code replica.statemachine}, whose envelopes it checks.
 */
@NullMarked
package dev.usher.replica.peer;

import org.jspecify.annotations.NullMarked;
