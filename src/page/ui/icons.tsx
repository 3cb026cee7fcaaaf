import { createIcon, solid } from './createIcon.tsx';

/* Icons for the first paint. Those that only lazy chunks need are in `moreIcons.tsx`. */

export const PlayIcon = /* @__PURE__ */ createIcon(
  <path d="M6 3.8v12.4a.6.6 0 0 0 .9.5l9.6-6.2a.6.6 0 0 0 0-1L6.9 3.3a.6.6 0 0 0-.9.5Z" {...solid} />,
);
export const StepIcon = /* @__PURE__ */ createIcon(
  <>
    <path d="M4 4.5v11l8.5-5.5Z" {...solid} />
    <path d="M15.5 4.5v11" />
  </>,
);
export const SearchIcon = /* @__PURE__ */ createIcon(
  <>
    <circle cx="9" cy="9" r="5.6" />
    <path d="m13.2 13.2 3.8 3.8" />
  </>,
);
export const PauseIcon = /* @__PURE__ */ createIcon(
  <>
    <rect x="4.6" y="3.4" width="3.8" height="13.2" rx="1" {...solid} />
    <rect x="11.6" y="3.4" width="3.8" height="13.2" rx="1" {...solid} />
  </>,
);
export const RestartIcon = /* @__PURE__ */ createIcon(<path d="M4.2 3.6v4h4M4.6 7.4a6.4 6.4 0 1 1-1 3.4" />);
export const ShareIcon = /* @__PURE__ */ createIcon(
  <path d="M10 12.4V2.8M6.4 6.2 10 2.6l3.6 3.6M4 10v5.6A1.4 1.4 0 0 0 5.4 17h9.2a1.4 1.4 0 0 0 1.4-1.4V10" />,
);
export const CrossIcon = /* @__PURE__ */ createIcon(<path d="m5 5 10 10M15 5 5 15" strokeWidth="2" />);
export const WarningIcon = /* @__PURE__ */ createIcon(
  <>
    <path d="M10 3 2.6 16.4h14.8Z" />
    <path d="M10 8v4M10 14.2v.1" strokeWidth="1.8" />
  </>,
);
export const MenuIcon = /* @__PURE__ */ createIcon(<path d="M3.4 5.6h13.2M3.4 10h13.2M3.4 14.4h13.2" />);
export const MoreIcon = /* @__PURE__ */ createIcon(
  <>
    <circle cx="4.6" cy="10" r="1.4" {...solid} />
    <circle cx="10" cy="10" r="1.4" {...solid} />
    <circle cx="15.4" cy="10" r="1.4" {...solid} />
  </>,
);
export const SunIcon = /* @__PURE__ */ createIcon(
  <>
    <circle cx="10" cy="10" r="3.4" />
    <path d="M10 1.8v2M10 16.2v2M1.8 10h2M16.2 10h2M4.2 4.2l1.4 1.4M14.4 14.4l1.4 1.4M15.8 4.2l-1.4 1.4M5.6 14.4l-1.4 1.4" />
  </>,
);
export const MoonIcon = /* @__PURE__ */ createIcon(<path d="M16.6 12.2A7 7 0 0 1 7.8 3.4a7 7 0 1 0 8.8 8.8Z" />);
export const ProjectorIcon = /* @__PURE__ */ createIcon(
  <>
    <rect x="2.4" y="3.4" width="15.2" height="9.8" rx="1.2" />
    <path d="M10 13.2v2M6.4 17.4 10 15l3.6 2.4" />
  </>,
);
export const SystemIcon = /* @__PURE__ */ createIcon(
  <>
    <circle cx="10" cy="10" r="7" />
    <path d="M10 3a7 7 0 0 1 0 14Z" {...solid} />
  </>,
);
export const HelpIcon = /* @__PURE__ */ createIcon(
  <>
    <path d="M7 7.4a3 3 0 1 1 4.6 2.5c-1 .7-1.6 1.2-1.6 2.3" strokeWidth="1.8" />
    <path d="M10 15.4v.1" strokeWidth="2.2" />
  </>,
);
export const CloseIcon = /* @__PURE__ */ createIcon(<path d="m5.4 5.4 9.2 9.2M14.6 5.4l-9.2 9.2" />);
export const CheckIcon = /* @__PURE__ */ createIcon(<path d="m4 10.6 4 4 8-9" strokeWidth="2" />);
export const FullScreenIcon = /* @__PURE__ */ createIcon(
  <path d="M11.6 3.4h5v5M16.4 3.6 11 9M8.4 16.6h-5v-5M3.6 16.4 9 11" />,
);
/** Crash. */
export const BoltIcon = /* @__PURE__ */ createIcon(<path d="M11.4 2.4 4.6 11.2h4.6L8.4 17.6l7-9h-4.8Z" />);
export const ChevronRightIcon = /* @__PURE__ */ createIcon(<path d="m7.6 4.6 5.4 5.4-5.4 5.4" />);
export const LinkIcon = /* @__PURE__ */ createIcon(
  <path d="M8.4 11.6a3.2 3.2 0 0 0 4.5 0l2.7-2.7a3.2 3.2 0 0 0-4.5-4.5l-.9.9M11.6 8.4a3.2 3.2 0 0 0-4.5 0l-2.7 2.7a3.2 3.2 0 0 0 4.5 4.5l.9-.9" />,
);
export const QrIcon = /* @__PURE__ */ createIcon(
  <>
    <rect x="3" y="3" width="5.2" height="5.2" rx=".6" />
    <rect x="11.8" y="3" width="5.2" height="5.2" rx=".6" />
    <rect x="3" y="11.8" width="5.2" height="5.2" rx=".6" />
    <path d="M11.8 11.8h2v2h-2ZM15.4 15.4H17V17h-1.6ZM15.4 11.8H17M11.8 17h1.6" />
  </>,
);
export const PictureIcon = /* @__PURE__ */ createIcon(
  <>
    <circle cx="10" cy="5" r="2.6" />
    <circle cx="4.6" cy="14.6" r="2.6" />
    <circle cx="15.4" cy="14.6" r="2.6" />
    <path d="M8.7 7.3l-2.8 5M11.3 7.3l2.8 5M7.2 14.6h5.6" />
  </>,
);
export const StatesIcon = /* @__PURE__ */ createIcon(
  <path d="M2.5 3h7v5h-7zM10.5 12h7v5h-7zM9.5 5.5H14V12M10.5 14.5H6V8" />,
);
export const ResultIcon = /* @__PURE__ */ createIcon(<path d="M3 3.5h8v4H3zM8 10h9v4H8zM2.5 17h15" />);
export const MessagesIcon = /* @__PURE__ */ createIcon(
  <path d="M2.8 4.4h14.4M2.8 15.6h14.4M4.6 4.4l3.2 11.2 4-11.2 3.4 11.2" />,
);
