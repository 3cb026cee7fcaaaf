/** The views of a run: the scene, the space-time diagram of its messages, or the statechart of one process kind. */
export const STAGE_VIEWS = ['picture', 'messages', 'states'] as const;

export type StageView = (typeof STAGE_VIEWS)[number];
