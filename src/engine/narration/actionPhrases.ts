/**
 * An action as the subject of a sentence, "killing the leader", and as an event, "server 2, the leader, crashed". A headline
 * may need a plainer event. `{count}` stands for that field of the command, and `{duration}` for " for 8 s".
 */
export type ActionPhrases = readonly [subject: string, event: string, plainEvent?: string];
