/** Fields that released files and links may have. They have no effect, so reading a scenario drops them. */
export const IGNORED_SCENARIO_KEYS: readonly string[] = ['panels'];
