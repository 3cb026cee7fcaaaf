import { lazyComponent } from '../../ui/index.ts';

export const LogFindings = lazyComponent('what your log shows', () => import('./LogFindings.tsx'));

export const ReportDialog = lazyComponent('the report', () => import('./ReportDialog.tsx'));
