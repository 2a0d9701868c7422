/**
 * A replicated key-value store: the worked example of embedding this library.
 *
 * <p>{@link dev.swarmsim.raft.kv.KeyValueMachine} is the state machine, {@link
 * dev.swarmsim.raft.kv.KeyValueNode} the server and {@link dev.swarmsim.raft.kv.KeyValueClient} the
 * client. Reads are linearizable; a write retried within a client session is applied once. Both
 * ends are those of {@link dev.swarmsim.raft.client}, with lines of text in place of its binary
 * protocol.
 *
 * <h2>Protocol</h2>
 *
 * <p>Each request line gets one response line, in order, so {@code nc} works as a client. Words are
 * separated by a space. Spaces, percent signs and characters below the space are percent-escaped
 * ({@code %20}); an empty word is {@code %}. Lines are UTF-8, at most 1 MiB.
 *
 * <pre>
 * get KEY                value VALUE | none
 * put KEY VALUE          ok
 * append KEY VALUE       ok
 * delete KEY             ok | none
 * cas KEY OLD NEW        ok | differs        (sets KEY to NEW if it holds OLD)
 * create KEY VALUE       ok | differs        (sets KEY if there is none)
 * open                   session S           (begins a session)
 * in S N U COMMAND       as COMMAND          (write N of session S; U: lowest pending number)
 * close S                ok                  (ends a session)
 * add ID=HOST:PORT/HOST:PORT    ok           (a member that waits to be added, see raft-node --join)
 * remove ID              ok
 * status                 status ID ROLE term T leader L commit C applied A
 * </pre>
 *
 * <p>Any request can instead get {@code moved HOST:PORT} (no effect; retry there), {@code
 * unavailable REASON} (no effect; retry later), {@code unknown REASON} (may have been applied; safe
 * to retry within a session), {@code expired} or {@code settled} (not applied now, but possibly
 * earlier) or {@code error REASON} (invalid; no effect).
 */
package dev.swarmsim.raft.kv;
