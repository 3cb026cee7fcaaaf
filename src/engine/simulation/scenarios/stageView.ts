/**
 * The views of a run: the scene, the space-time diagram of its messages, the statechart of one process kind, or the
 * evidence of what has happened so far.
 */
export const STAGE_VIEWS = ['picture', 'messages', 'states', 'result'] as const;

export type StageView = (typeof STAGE_VIEWS)[number];
