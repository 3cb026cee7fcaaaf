import { useRememberedLog } from '../../state/importedLogStore.ts';
import { Dialog } from '../../ui/index.ts';
import { useSession } from '../session/useSession.ts';
import { REPORT_TITLE, Report } from './Report.tsx';

/** Shows the report again during the log's replay. */
export default function ReportDialog({ onClose }: { readonly onClose: () => void }) {
  const log = useRememberedLog(useSession((state) => state.scenario.start));
  return (
    log && (
      <Dialog title={REPORT_TITLE} size="wide" onClose={onClose}>
        <Report name={log.name} report={log.report} />
      </Dialog>
    )
  );
}
