// An installation whose owner has set up nothing about backups, and restores at a terminal.
import { spawnSync } from 'node:child_process'
import { appendFileSync, existsSync, readdirSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '../cluster/wait.mjs'
import { day } from '../compat/lib/clock.mjs'
import { Operator } from './account-operator.mjs'
import { stationCodes } from './agency-office.mjs'
import { Inbox } from './guest-mail.mjs'
import { onPostgres } from './postgres.mjs'
import { diskShim, importLine, program, removeFolder, run } from './server.mjs'

export const title = 'default-backups: there are backups without any set-up, the owner hears that they share a disk, and a restore asks first'

const atTerminal = (input, ...words) => spawnSync('script', ['-qec', [program, ...words].join(' '), '/dev/null'], { input, encoding: 'utf8' })

function checkRestores(check, folder, backup) {
  const [practice, real] = ['y', 'n'].map((answer) => atTerminal(`\n${answer}\n`, 'restore', backup, '--data', join(folder, answer)))
  const isRehearsal = ({ stdout }) => stdout.includes('rehearsal of a restore')
  check('at a terminal, restore asks whether it is a rehearsal', isRehearsal(practice) && real.status === 0 && !isRehearsal(real), practice.stdout + real.stdout)

  const beginnings = []
  for (let call = 1; call <= 12; ++call) {
    const data = join(folder, `killed-${call}`)
    spawnSync(program, ['restore', backup, '--data', data], { env: { ...process.env, LD_PRELOAD: diskShim, FORGET_FOLDER: data, FORGET_AT: String(call), FORGET_HOW: 'before' } })
    if (existsSync(data) && readdirSync(data).length > 0) beginnings.push(run('import', 'native', join(folder, 'feed'), '--data', data))
  }
  check('a restore that is killed at its beginning leaves no new installation', beginnings.length > 0 && beginnings.every(({ err }) => err.includes('did not finish')), JSON.stringify(beginnings))
}

export async function drill(check, { skip }) {
  if (onPostgres) return skip('default backups', 'a cluster needs a shared folder')
  const operator = new Operator(await new Inbox().start())
  const { folder, server } = operator
  importLine(folder, { seats: 100, code: stationCodes })
  await operator.start()
  try {
    await operator.agency.client.signIn('head')
    run('staff', 'appoint', 'head', '--data', server.data)
    const secondCopy = async () => (await operator.must('head', 'GET', 'admin/dashboard')).health.checks.find(({ name }) => name === 'second_copy')?.level
    check('before real money is taken, one disk is no alert', (await secondCopy()) === undefined)
    await operator.must('head', 'POST', 'admin/shifts', { opening_float: 0 })
    await operator.sell('head')
    await until('the warning of one disk', async () => (await secondCopy()) === 'warning')
    await operator.restart(() => {
      appendFileSync(join(server.data, 'alerts'), '') // as after its first alert
      operator.clock.advance(day)
    })
    const { name } = await until('a backup', async () => (await operator.must('head', 'GET', 'admin/backups')).backups[0])
    check('the next night has made a backup, which is clean', run('verify', '--data', join(server.data, 'backups', name)).code === 0)
    checkRestores(check, folder, join(server.data, 'backups', name))

    const lastBackup = () => run('jobs', '--data', server.data).out.match(/^.*backup.*$/m)[0]
    const before = lastBackup()
    await operator.restart(() => {
      renameSync(server.data, join(folder, 'lost'))
      run('backup', join(folder, 'kept'), '--data', join(folder, 'lost'))
      run('restore', join(folder, 'kept'), '--data', server.data)
    })
    await until('a backup of the restored server', async () => (await operator.must('head', 'GET', 'admin/backups')).backups[0])
    check("a restored server does not count on the lost one's backup", before.includes(name) && !lastBackup().includes(name), before + lastBackup())
    check('it misses none of its files', !server.log.includes('is missing'), server.log)
    const { checks } = (await operator.must('head', 'GET', 'admin/dashboard')).health
    check('its dashboard says when the data ends', checks.some((each) => each.name === 'restore' && each.level === 'notice'), JSON.stringify(checks))
  } finally {
    await operator.stop()
    removeFolder(folder)
  }
}
