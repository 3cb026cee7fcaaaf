import { useState } from 'react';
import { reusableSections } from '#worlds/registry/workshops/reusableSections.prepared.ts';
import { to } from '../../../state/route.ts';
import { Button, PlusIcon, Select } from '../../../ui/index.ts';
import styles from './CustomLesson.module.css';

const NONE = '';
const ALL = '*';

type Workshop = (typeof reusableSections)[number];

/** Adds one section of a built-in workshop, or all those of its main path, to the custom lesson. */
export function SectionPicker({ onAdd }: { readonly onAdd: (cards: readonly string[]) => void }) {
  // Arrow keys change a select's value, so only the button adds the selection.
  const [value, setValue] = useState(NONE);
  // It outlasts the selection, so that its note stays after *Add it*.
  const [workshop, setWorkshop] = useState<Workshop>();
  const select = (next: string) => {
    setValue(next);
    setWorkshop(reusableSections.find(({ lesson }) => next.startsWith(`${lesson}/`)));
  };
  const add = () => {
    const [id, sectionId] = value.split('/');
    if (workshop === undefined) return;
    const mainSections = workshop.sections.filter(({ isOptional }) => !isOptional);
    setValue(NONE);
    onAdd(sectionId === ALL ? mainSections.map((section) => `${id}/${section.id}`) : [value]);
  };
  return (
    <>
      <Select
        label="From a workshop"
        hideLabel
        value={value}
        options={[
          { value: NONE, label: 'From a workshop …' },
          ...reusableSections.flatMap(({ lesson, number, sections }) => {
            const group = `Workshop ${number}`;
            const getOptions = (isOptional: boolean) =>
              sections
                .filter((section) => section.isOptional === isOptional)
                .map(({ id, title }) => ({
                  value: `${lesson}/${id}`,
                  label: title,
                  group: isOptional ? `${group}: optional steps` : group,
                }));
            return [
              { value: `${lesson}/${ALL}`, label: `Workshop ${number}’s importable steps`, group },
              ...getOptions(false),
              ...getOptions(true),
            ];
          }),
        ]}
        onChange={select}
      />
      <Button size="small" icon={<PlusIcon />} disabled={value === NONE} onClick={add}>
        Add it
      </Button>
      {workshop && <OmittedSteps {...workshop} />}
    </>
  );
}

function OmittedSteps({ lesson, number, omittedTitles }: Workshop) {
  const titles = omittedTitles.map((title) => `“${title}”`).join(', ');
  const steps = omittedTitles.length === 1 ? 'this step' : `these ${omittedTitles.length} steps`;
  return (
    <p role="note" className={styles.hint}>
      {`You can’t import ${steps} of Workshop ${number}: ${titles}. To shorten the workshop, tick any of its steps on its `}
      <a href={to.runSheet(lesson)}>run sheet</a> instead.
    </p>
  );
}
