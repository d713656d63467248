// From an empty folder to a billed task with a verified callback, by the guide's links alone. The
// terminal and the callback receiver are the Python package's examples.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { on, once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { newFolder, removeFolder } from '../../../test/drill/server.mjs'
import { administrator } from '../console/setup.steps.mjs'
import { followSidebar } from '../console/sidebar.steps.mjs'
import { inYuan } from './fixture.mjs'

const inProject = (path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url))
const examples = ['terminal', 'callback'].map((name) => readFileSync(inProject(`clients/python/examples/${name}.py`), 'utf8'))
const sentences = { zh: '订明天北京到上海 CA1501 张三', en: 'book CA1501 from Beijing to Shanghai tomorrow for John Smith' }

// The server must be told the receiver's port before the receiver can know its secret.
const probe = createServer()
await once(probe.listen(0, '127.0.0.1'), 'listening')
const callbackPort = String(probe.address().port)
probe.close()

export const server = { empty: true, flags: ['--callback-port', callbackPort] }

export default async function (story) {
  const folder = newFolder('agency-journey')
  const programs = []
  function runExample(containing, [file, ...words], env) {
    writeFileSync(join(folder, file), examples.find((code) => code.includes(containing)))
    const variables = { ...process.env, PYTHONPATH: inProject('clients/python/src'), PYTHONDONTWRITEBYTECODE: '1', ...env }
    const program = spawn('python3', [file, ...words], { cwd: folder, env: variables, stdio: ['ignore', 'pipe', 'ignore'] })
    programs.push({ program, closed: once(program, 'close') })
    return program
  }
  try {
    await play(story, runExample)
  } finally {
    for (const { program } of programs) program.kill('SIGKILL')
    await Promise.all(programs.map(({ closed }) => closed))
    removeFolder(folder)
  }
}

async function play({ open, step, t, language, server: { url, program } }, runExample) {
  const owner = await open()
  const { page, button, field } = owner
  const dialog = page.getByRole('dialog').or(page.getByRole('alertdialog')).last()
  let callbacks

  async function expectNext(name) {
    if (!page.url().endsWith('/guide')) await followSidebar(owner, '/agency/guide')
    await page.locator(`[data-step=${name}][aria-current=step]`).waitFor()
  }
  const follow = (name) => page.getByRole('link', { name: t(`a.guide.steps.${name}.action`), exact: true }).click()
  async function save(text = t('c.ui.save')) {
    await button(text, dialog).click()
    await dialog.waitFor({ state: 'detached' })
  }

  await step('the printed link leads through the first account to the guide', async () => {
    await page.goto(url + program.output.match(/\/agency\/setup#token=[\w-]+/)[0])
    await field(t('account.username')).fill(administrator.username)
    await field(t('account.email')).fill(administrator.email)
    await field(t('account.password')).fill(administrator.password)
    await field(t('c.setup.administrator.repeat')).fill(administrator.password)
    await button(t('c.setup.administrator.action')).click()
    await field(t('a.setup.name')).fill('云翔票务')
    await field(t('c.setup.operator.zone')).selectOption('Asia/Shanghai')
    await owner.inspect('company')
    await button(t('a.setup.finish')).click()
    await page.waitForURL('**/guide')
    await expectNext('office')
    await owner.inspect('guide-empty')
  })

  await step('an air office', async () => {
    await follow('office')
    await field(t('a.offices.form.number')).fill('PEK099')
    await field(t('a.offices.name'), dialog).fill('国贸营业部')
    await save()
    await page.getByRole('heading', { name: 'PEK099', exact: true }).waitFor()
    await expectNext('user')
  })

  await step('the own account as the first user, and a price', async () => {
    await button(t('a.guide.useOwnAccount')).click()
    await expectNext('price')
    await follow('price')
    await field(t('a.prices.form.fee', inYuan(t))).fill('1.5')
    await save()
    await expectNext('terminal')
  })

  await step('the documented terminal, started with the command that the page shows', async () => {
    await follow('terminal')
    await field('PID', dialog).fill('A1')
    await button(t('c.ui.add'), dialog).click()
    const command = await page.getByRole('group', { name: t('a.terminals.enrol.command'), exact: true }).innerText()
    await owner.inspect('enrol')
    runExample('Terminal.from_command_line()', command.split(' ').slice(1))
    await page.getByText(t('a.terminals.enrol.connected')).first().waitFor()
    await save(t('a.terminals.enrol.done'))
    await expectNext('task')
    await owner.inspect('guide-half')
  })

  await step('an API key, and the documented receiver with its secret', async () => {
    await follow('callback')
    await field(t('a.keys.name')).fill('ERP')
    await field(t('a.keys.callbackUrl')).fill(`http://127.0.0.1:${callbackPort}/results`)
    await button(t('a.keys.create'), dialog).click()
    const secret = await field('webhook_secret').innerText()
    const receiver = runExample('verify_callback(', ['callback.py'], { CHEPIAO_WEBHOOK_SECRET: secret, CALLBACK_PORT: callbackPort })
    callbacks = on(receiver.stdout, 'data', { signal: AbortSignal.timeout(180_000) })
    await field(t('a.keys.secrets.saved')).check()
    await save(t('a.keys.secrets.done'))
    await expectNext('task')
  })

  await step('a booking is confirmed, done, called back and billed', async () => {
    await follow('task')
    await field(t('a.entry.text.label')).fill(sentences[language])
    await page.keyboard.press('Enter')
    await page.getByText(t('a.entry.text.filled')).first().waitFor()
    await button(t('a.entry.form.review')).click()
    await button(t('a.entry.confirm.send')).click()
    await page.getByRole('article').first().getByText(/K[2-9]{5}/).first().waitFor()
    await owner.inspect('result')
    // The receiver prints only what it has verified.
    let printed = ''
    while (!printed.includes('\n')) printed += (await callbacks.next()).value
    assert.match(printed, /^cb-1 \S+ DONE$/m)
    await followSidebar(owner, '/agency/billing')
    await page.getByText('-¥1.50').first().waitFor({ state: 'attached' })
    await owner.inspect('billing')
  })

  await step('the guide misses nothing', async () => {
    await followSidebar(owner, '/agency/guide')
    await page.getByText(t('a.guide.complete')).waitFor()
    await owner.inspect('guide-complete')
  })
}
