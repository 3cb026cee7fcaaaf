import { escapeMarkdown, toFencedBlock } from '#common/utils/markdown.ts';
import type { Block, Inline, Line } from './document.ts';

/** Without a `siteUrl`, a link becomes its title. */
export function toMarkdown(blocks: readonly Block[], siteUrl: string | undefined): string {
  function formatInline(inline: Inline): string {
    if (typeof inline === 'string') return escapeMarkdown(inline);
    if ('authored' in inline) return formatInline(inline.isStrong ? { strong: inline.authored } : inline.authored);
    if ('strong' in inline) return `**${escapeMarkdown(inline.strong)}**`;
    if ('code' in inline) return `\`${inline.code.replace(/\s+/g, ' ')}\``;
    const title = escapeMarkdown(inline.title);
    return siteUrl === undefined ? title : `[${title}](<${siteUrl}${inline.address}>)`;
  }

  const formatLine = (line: Line): string => line.map(formatInline).join('');

  function formatBlock(block: Block): string {
    switch (block.is) {
      case 'heading':
        return `${'#'.repeat(block.level)} ${formatInline(block.text)}`;
      case 'paragraph':
        return formatLine(block.line);
      case 'list':
        return block.items.map((item) => `- ${formatLine(item)}`).join('\n');
      case 'code':
        return toFencedBlock(block.text, block.language);
    }
  }

  return `${blocks.map(formatBlock).join('\n\n')}\n`;
}
