/** The kinds of process that a learner's code can replace. */
export type ProgramId = 'worker' | 'balancer' | 'coordinator' | 'client' | 'raft';
