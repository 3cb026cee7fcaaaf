// @ts-nocheck
// PLACEHOLDER
const dare = (id, say) => ({
  id,
  say,
  actions: [],
  stages: [{ say, hint: say, when: [{ kind: 'level', need: say, read: () => 0, min: 1 }] }],
  getLesson: () => '',
});
export const webAppDares: any = [dare('a', 'a'), dare('b', 'b'), dare('c', 'c')];
