import { TECH_STACK_NAMES, TECH_STACKS, type TechStack } from '#engine/recipes/techStack.ts';
import { Button, Segmented } from '../../ui/index.ts';
import styles from './Recipe.module.css';
import { saveTechStack } from './techStackStore.ts';

type StackSwitchProps = { readonly stack: TechStack | undefined; readonly offered?: readonly TechStack[] | undefined };

/** Asks for the user's stack, or lets them change it. */
export function StackSwitch({ stack, offered = TECH_STACKS }: StackSwitchProps) {
  if (stack !== undefined)
    return (
      <div className={styles.switch}>
        <Segmented
          label="Your stack"
          hideLabel
          value={stack}
          options={offered.map((value) => ({ value, label: TECH_STACK_NAMES[value] }))}
          onChange={saveTechStack}
        />
      </div>
    );
  function choose(chosen: TechStack, button: HTMLElement): void {
    // The switch replaces the question, and takes over the focus.
    const parent = button.closest('fieldset')!.parentElement!;
    saveTechStack(chosen);
    requestAnimationFrame(() => parent.querySelector<HTMLElement>('input:checked')?.focus({ preventScroll: true }));
  }
  return (
    <fieldset className={styles.question}>
      <legend>Which stack do you work with? This device remembers your choice.</legend>
      {offered.map((value) => (
        <Button key={value} size="small" onClick={({ currentTarget }) => choose(value, currentTarget)}>
          {TECH_STACK_NAMES[value]}
        </Button>
      ))}
    </fieldset>
  );
}
