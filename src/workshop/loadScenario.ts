import type { Scenario } from '../scenarios/types.ts';

/** A library scenario without its library: the build writes each into a file of its own (`scripts/prepared.ts`). */
export async function loadScenario(preset: string): Promise<Scenario> {
  if (import.meta.env.DEV) {
    const { library } = await import('../worlds/released.ts');
    return library.find((one) => one.preset === preset)!;
  }
  const address = new URL(`scenarios/${preset}.json`, document.baseURI).href;
  const response = await fetch(address);
  if (!response.ok) throw new Error(`${address}: ${response.status}`);
  return response.json();
}
