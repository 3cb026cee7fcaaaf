import type { RaftEnv } from '../parameters.ts';
import { broadcastAppend, createProgressMap } from './broadcast.ts';
import type { Configuration, Entry } from './entry.ts';
import { append } from './log.ts';
import type { ClientCommand } from './operations.ts';
import { note, type Output } from './output.ts';
import { type Draft, editDisk, editLeadership, type Server } from './server.ts';

type Content =
  | { readonly kind: 'noOp' }
  | { readonly kind: 'configuration'; readonly configuration: Configuration }
  | { readonly kind: 'command'; readonly command: ClientCommand };

/**
 * The leader adds an entry to its log and sends it to the others while its own disk is still writing it (dissertation
 * §10.2.1). A new configuration is valid at once: the leader uses it from now on when it counts copies and votes
 * (dissertation §4.1).
 */
export function appendEntry(server: Draft, content: Content, env: RaftEnv, out: Output): Server {
  const { currentTerm, log } = server.disk;
  const index = log.lastIndex + 1;
  const entry: Entry = { index, term: currentTerm, ...content };
  note(out, { kind: 'entryAppended', index, term: currentTerm, what: content.kind });
  editDisk(server).log = append(log, entry);
  if (content.kind === 'configuration') {
    server.configuration = content.configuration;
    server.configurationIndex = index;
    const progress = createProgressMap(server, server.leadership!, env);
    editLeadership(server).progress = progress;
  }
  if (!env.parameters.answersAfterSync) {
    // The broken rule: it counts itself before its disk has the entry.
    editLeadership(server).durableIndex = index;
  }
  return broadcastAppend(server, false, env, out);
}
