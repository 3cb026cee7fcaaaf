export { formatTime } from '#common/format/clock.ts';
export { formatDuration } from '#common/format/duration.ts';
export { formatCounted, formatNumber, formatShare } from '#common/format/format.ts';
export { Button, LinkButton } from './Button.tsx';
export { Checkbox } from './Checkbox.tsx';

export { cx } from './cx.ts';
export { Dialog } from './Dialog.tsx';
export { ErrorBoundary } from './ErrorBoundary.tsx';
export { ErrorMessage } from './ErrorMessage.tsx';
export { type HelpSection, isTyping, useHelpSection, useHelpSections } from './help.ts';
export { IconButton } from './IconButton.tsx';
export * from './icons.tsx';
export { Kbd } from './Kbd.tsx';
export { Lazy, lazyComponent, lazyExport } from './Lazy.tsx';
export { type LazyModule, lazyModule, preloadModules } from './lazyModule.ts';
export { Menu, MenuButton, type MenuItem, type MenuProps } from './Menu.tsx';
export * from './moreIcons.tsx';
export { NumberField } from './NumberField.tsx';
export { checkForNewVersion, NewVersionError, useNewVersion } from './newVersion.ts';
export { Panel } from './Panel.tsx';
export { Popover, PopoverButton } from './Popover.tsx';
export type { Anchor, AnchorSide } from './placement.ts';
export { Segmented } from './Segmented.tsx';
export { Select } from './Select.tsx';
export { Slider, type SliderProps } from './Slider.tsx';
export { StatusIcon, StatusIndicator } from './StatusIndicator.tsx';
export { StatusLine } from './StatusLine.tsx';
export { Switch } from './Switch.tsx';
export {
  applyTheme,
  isTheme,
  readThemeChoice,
  resolveTheme,
  storeThemeChoice,
  type Theme,
  type ThemeChoice,
} from './theme.ts';
export { UpdateButton } from './UpdateButton.tsx';
export { UpdateGate } from './UpdateGate.tsx';
export { useCloseOnNavigation } from './useCloseOnNavigation.ts';
export { isUnhandledEscape, useEscape } from './useEscape.ts';
export { useIsPhone, useIsTouchScreen, useMediaQuery } from './useMediaQuery.ts';
export { trackPageUse, useUpdateForLink } from './useUpdateForLink.ts';
export { VisuallyHidden } from './VisuallyHidden.tsx';
