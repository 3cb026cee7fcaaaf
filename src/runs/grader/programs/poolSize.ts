/** Each thread loads and warms up its own copy of the simulation, which limits the gain from more of them. */
const MAX_POOL_SIZE = 4;

/** How many threads grade a program. With more than two cores, one is left for the picture. */
export const getPoolSize = (cores: number): number => (cores <= 2 ? cores : Math.min(cores - 1, MAX_POOL_SIZE));
