import type { ParsedFile } from '../parseFile.ts';
import type { Field, FieldValue } from '../types.ts';
import { readValue, unknownValue } from '../values.ts';

/* The timeout in sidekiq.yml, by `parse_config` in lib/sidekiq/cli.rb. The file is ERB, so it is read line by line. */

const PAIR = /^( *)["']?(:?[\w-]+)["']?:(?:\s+([^#]*)|$)/;
const ERB_STATEMENT = /<%(?![=#])/;
/** Sections of Sidekiq and its plug-ins. Any other may be named after an environment. */
const OPTION_SECTION = /^:?(scheduler?|queues|(process_)?limits|redis|capsules|cron)$/;

/** An expression at the start of a line can print any keys. */
export const includesUnseenText = ({ text }: ParsedFile): boolean => /^<%=/m.test(text);

export function readConfiguredTimeout(field: Field, { name: file, text }: ParsedFile): FieldValue | undefined {
  const lines = text.split('\n');
  const firstStatement = lines.findIndex((content) => ERB_STATEMENT.test(content));
  const lastStatement = lines.findLastIndex((content) => ERB_STATEMENT.test(content));
  let timeout: FieldValue | undefined;
  let section = '';
  let childIndent = '';
  for (const [index, content] of lines.entries()) {
    const [, indent = '', key, value = ''] = PAIR.exec(content) ?? [];
    if (key === undefined) continue;
    const isTopLevel = indent === '';
    if (isTopLevel) section = key;
    if (isTopLevel || childIndent === '') childIndent = indent;
    // Only a direct child of an environment's section overrides the top level.
    if (indent !== childIndent || OPTION_SECTION.test(section)) continue;
    const isInFlowMap = isTopLevel && /^\{[^{]*\btimeout:/.test(value);
    if (!/^:?timeout$/.test(key) && !isInFlowMap) continue;

    const place = { file, line: index + 1 };
    const isComputed = value.includes('<%') || (firstStatement < index && index < lastStatement);
    if (!isTopLevel || isInFlowMap || isComputed)
      return unknownValue(field, isInFlowMap ? 'timeout' : key, 'it depends on the environment', place);
    timeout = readValue(field, field.rows[0], { ...place, key, text: value });
  }
  return timeout;
}
