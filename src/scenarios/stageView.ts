/** How the stage shows a run: as the system, as all its messages, or as the statechart of one kind of process. */
export const STAGE_VIEWS = ['picture', 'messages', 'states'] as const;

export type StageView = (typeof STAGE_VIEWS)[number];
