// The drill's control: with fencing off, a fault that was harmless must do damage, and the checks must find it.
// chepiao has no switch for this, so the drill sabotages its own database.
import { until } from '../wait.mjs'
import { verifyFindings } from './final-checks.mjs'
import { delayLeadersWrites } from './partitions.mjs'

const JOURNAL = 'chepiao_sales_journal.journal'

// A journal row passes two fences: the row in chepiao.fence, and the primary key that its successor's rows occupy.
// The trigger keeps the old epoch's row valid beside the new one.
const SABOTAGE = `
CREATE OR REPLACE FUNCTION chepiao.pass_fence(text, bigint) RETURNS void LANGUAGE plpgsql AS 'BEGIN END';
ALTER TABLE chepiao.fence DROP CONSTRAINT fence_pkey;
CREATE FUNCTION chepiao.keep_old_epoch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  INSERT INTO chepiao.fence(store, epoch) SELECT NEW.store, NEW.epoch EXCEPT SELECT store, epoch FROM chepiao.fence;
  RETURN NULL;
END $$;
CREATE TRIGGER keep_old_epoch BEFORE UPDATE OF epoch ON chepiao.fence FOR EACH ROW EXECUTE FUNCTION chepiao.keep_old_epoch();
ALTER TABLE ${JOURNAL} DROP CONSTRAINT journal_pkey;
CREATE INDEX ON ${JOURNAL}(book, seq);`

const FIRST_FORK = `SELECT min(seq) FROM (SELECT seq FROM ${JOURNAL} GROUP BY seq HAVING count(*) > 1) forks`

/** Leaves the cluster broken. */
export async function runUnfenced(drill) {
  const { stack, report } = drill
  await stack.database.sql(SABOTAGE)
  let fork
  // A leader that stalls at the wrong moment sends nothing, so the fault may have to be repeated.
  for (let attempt = 0; attempt < 5 && !fork; ++attempt) {
    await delayLeadersWrites(drill, await stack.untilHealthy())
    fork = await until('the late write', () => stack.database.sql(FIRST_FORK), { seconds: 10 }).catch(() => undefined)
  }
  report.note("without fencing, the old leader's late write is stored", fork ? [] : ['the journal has no second row at any position'])
  const [finding = 'it is clean'] = await verifyFindings(drill)
  drill.log(`without fencing, the journal forks at row ${fork}; verify: ${finding.replace(/\s+/g, ' ')}`)
  const namesFork = fork && [0, 1].some((after) => new RegExp(`\\b${Number(fork) + after}\\b`).test(finding))
  report.note('without fencing the drill fails: `chepiao verify` names the damaged row', namesFork ? [] : [finding])
}
