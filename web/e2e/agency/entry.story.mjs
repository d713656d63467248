// A user submits tasks by text, voice and form, schedules one, and types at the host.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { inDays, inYuan } from './fixture.mjs'
import { removeRecogniser, simulateRecogniser } from './recogniser.mjs'
import { addTerminal } from './terminal.mjs'

export const server = { rail: true }

const sentences = {
  zh: {
    search: '查明天北京到上海的航班 CA1501',
    book: '订明天北京到上海国航一五零一后天回国航一五零二张三带儿童张小明2021年5月1日出生',
    cancel: '取消编码HU7181',
    train: '明天北京到上海的高铁，600以内',
    limited: { 'HU7181 先别出票': '您说了“别出票”', 'HU7181 取消回程': '不能按“回程”取消', 'HU7181 只给张伟出票': '不能限于“张伟”' },
  },
  en: {
    search: 'flight CA1501 from Beijing to Shanghai tomorrow',
    book: 'book Air China 1501 Beijing to Shanghai tomorrow back the next day Air China 1502 for John Smith and child Tom Smith born May 1st 2021',
    cancel: 'cancel booking HU7181',
    train: 'high-speed trains from Beijing to Shanghai tomorrow under 600',
    limited: { 'do not issue HU7181': 'You said “do not issue”', 'issue HU7181 for John Smith only': 'limited to “John Smith”' },
  },
}

export default async function ({ open, step, t, language, server: { url, staff, north } }) {
  const me = await open({ username: north.user })
  const { page, button, field } = me
  const said = sentences[language]
  const e = (key, values) => t(`a.entry.${key}`, values)
  const dialog = page.getByRole('dialog').or(page.getByRole('alertdialog')).last()
  const newest = page.getByRole('article').first()
  const see = (text, scope = page) => scope.getByText(text).first().waitFor()
  const submissions = []
  page.on('request', (request) => request.method() === 'POST' && request.url().endsWith('/v1/tasks') && submissions.push(request.headers()['idempotency-key']))
  const tasksOf = async (type) => (await north.api('GET', `/tasks?type=${type}`)).tasks
  async function type(sentence) {
    await field(e('text.label')).fill(sentence)
    await page.keyboard.press('Enter')
    await see(e('text.filled'))
  }
  async function speak(sentence) {
    await button(e('voice.stop')).waitFor()
    await page.evaluate((text) => window.speech.say(text), sentence)
  }
  await me.context.addInitScript(simulateRecogniser)
  await me.goto('/new-task')

  await step('a typed search is sent once by a double click, and its result leads to a booking', async () => {
    await type(said.search)
    assert.equal(await field(e('form.flight')).inputValue(), 'CA1501')
    await see('999.50')
    await button(e('form.send')).dblclick()
    const task = await north.terminal.take()
    await see(t('a.ui.states.RUNNING'), newest)
    await north.terminal.report(task, { result: { flights: [{ flight: 'CA1501', cabin: 'Y', seats: 9, fare: '1280.00' }] } })
    await see('1,280.00', newest)
    assert.equal((await tasksOf('query_av')).length, 1)
    await me.inspect('result')
    await button(t('a.ui.types.book_pnr'), newest).click()
    await page.getByRole('menuitem', { name: 'CA1501 Y' }).click()
    await see(t('c.ui.required'))
    assert.equal(await field(e('form.cabin')).inputValue(), 'Y')
  })

  await step('speech asks first, fills the form and sends nothing', async () => {
    submissions.length = 0
    await button(e('voice.start')).click()
    await see(e('voice.remote'), dialog)
    assert.deepEqual(await page.evaluate(() => window.speech.starts), [])
    await button(e('voice.accept')).click()
    await speak(said.book)
    await see(e('text.filled'))
    await me.inspect('booking')
    await button(e('form.review')).dblclick()
    await see('CA1502', dialog)
    await me.inspect('confirm')
    await button(t('c.ui.cancel'), dialog).click()
    assert.deepEqual(submissions, [])
  })

  await step('a confirmed booking whose response is lost is made once', async () => {
    await page.route('**/v1/tasks', async (route) => (await route.fetch(), route.abort()))
    await button(e('form.review')).click()
    await button(e('confirm.send')).click()
    await see(e('confirm.noAnswer'), dialog)
    await page.unroute('**/v1/tasks')
    await button(e('confirm.again')).click()
    await dialog.waitFor({ state: 'detached' })
    assert(submissions.length > 1 && new Set(submissions).size === 1, String(submissions))
    assert.equal((await tasksOf('book_pnr')).length, 1)
    const { params } = await north.terminal.finish({ pnr: 'HU7181', result: { pnr: 'HU7181', fare: '800.00' } })
    assert.deepEqual(params.segments.map(({ from, to, flight }) => `${from} ${to} ${flight}`), ['BJS SHA CA1501', 'SHA BJS CA1502'])
    assert.deepEqual(params.passengers.map(({ type: kind, birthday }) => [kind, birthday]), [['ADT', undefined], ['CHD', '2021-05-01']])
  })

  await step('the follow-up ticketing shows the fare, and can be cancelled', async () => {
    await button(t('a.ui.types.issue_ticket'), newest).click()
    await button(e('form.review')).click()
    await see('800.00', dialog)
    await button(e('confirm.send')).click()
    await button(e('sent.cancel'), newest).click()
    await see(t('a.ui.states.CANCELLED'), newest)
  })

  await step('recognition stays on the device where it can, and a denied microphone is explained', async () => {
    submissions.length = 0
    await page.evaluate(() => (window.speech.availability = 'available'))
    await button(e('voice.start')).click()
    await speak(said.cancel)
    await see(e('text.filled'))
    assert.equal(await field(e('form.pnr')).inputValue(), 'HU7181')
    assert.deepEqual(await page.evaluate(() => window.speech.starts.map((each) => each.processLocally)), [false, true])
    await page.evaluate(() => (window.speech.isDenied = true))
    await button(e('voice.start')).click()
    await see(e('voice.denied'))
    assert.deepEqual(submissions, [])
  })

  await step('a negation or a part of a booking gets a question, and the earlier write leaves the form', async () => {
    for (const [sentence, question] of Object.entries(said.limited)) {
      await field(e('text.label')).fill(sentence)
      await page.keyboard.press('Enter')
      await see(question)
      assert.equal(await field(e('form.pnr')).inputValue(), '')
    }
    await me.inspect('question')
  })

  await step('a repeated task goes to each of two terminals; without a recogniser there is no microphone', async () => {
    const second = await addTerminal(url, staff, { office: north.office, pid: 'NORTH2', name: 'second PC' })
    await me.context.addInitScript(removeRecogniser)
    await me.goto(`/new-task?repeat=${(await tasksOf('query_av'))[0].task_id}`)
    await field(e('form.to')).fill(language === 'zh' ? '浦东' : 'Pudong')
    await field(t('a.ui.terminal')).focus()
    await field(t('a.ui.terminal')).selectOption('all')
    for (const pid of ['NORTH1', 'NORTH2']) await page.getByRole('checkbox', { name: pid }).check()
    await see('× 2')
    assert.equal(await button(e('voice.start')).count(), 0)
    await button(e('form.send')).click()
    for (const terminal of [north.terminal, second]) assert.equal((await terminal.finish({ result: {} })).params.segments[0].to, 'PVG')
    await newest.getByRole('listitem').filter({ hasText: t('a.ui.states.DONE') }).nth(1).waitFor()
    await me.inspect('terminals')
    await type(said.train)
    await field(e('form.train')).waitFor()
    assert.equal(await field(e('form.from')).inputValue(), 'BJP')
    assert.equal(await field(e('form.seatFareMax', inYuan(t))).inputValue(), '600')
    await page.getByRole('button', { name: e('trainTypes.G'), pressed: true }).waitFor()
    await me.inspect('limits')
  })

  await step('a schedule that writes is saved only after its confirmation', async () => {
    const schedules = async () => (await north.api('GET', '/agency/schedules')).schedules
    await me.goto('/schedules')
    await button(t('a.schedules.add')).click()
    await field(t('a.schedules.name')).fill('HU7181')
    await field(t('a.schedules.at')).fill(`${inDays(2)}T08:30`)
    await button(t('a.ui.kinds.air')).click()
    await button(t('a.ui.types.issue_ticket')).click()
    await field(e('form.pnr')).fill('hu7181')
    await me.inspect('schedule')
    await button(t('a.schedules.review')).click()
    await see(e('confirm.effects.issue_ticket'), dialog)
    assert.deepEqual(await schedules(), [])
    await button(t('a.schedules.confirm')).click()
    await button(t('a.schedules.actionsOf', { name: 'HU7181' })).click()
    await page.getByRole('menuitem', { name: t('a.schedules.pause') }).click()
    await see(t('a.schedules.paused'))
    assert.deepEqual((await schedules()).map(({ times, on, task }) => [times, on, task.params.pnr]), [[`${inDays(2)}T00:30:00Z`, false, 'HU7181']])
    await me.picture('schedules')
  })

  await step('the host pages, recalls, asks before a cancellation and keeps a transcript', async () => {
    const h = (key, values) => t(`a.host.${key}`, values)
    const screen = page.getByRole('log')
    async function enter(command) {
      await me.loaded()
      await field(h('command')).fill(command)
      await page.keyboard.press('Enter')
    }
    await me.goto('/host')
    await see('BJS001 SIGNED IN', screen)
    await enter('help')
    await button(t('c.ui.next')).click()
    await see(h('page', { page: 2, pages: 3 }))
    await field(h('command')).press('ArrowUp')
    assert.equal(await field(h('command')).inputValue(), 'help')
    await button(h('area', { area: 'B' })).click()
    await screen.getByText('>help').waitFor({ state: 'detached' })
    await see('BJS001 SIGNED IN', screen)
    await enter('AV:BJPSHH/+|xepnr@KQ7F3M')
    await see(h('confirm.cancel'), dialog)
    assert.doesNotMatch(await screen.innerText(), /AV:/)
    await button(h('send'), dialog).click()
    await see('NO PNR', screen)
    await me.inspect('host')
    const [file] = await Promise.all([page.waitForEvent('download'), button(h('download')).click()])
    assert.match(readFileSync(await file.path(), 'utf8'), /A >help\n.*B >xepnr@KQ7F3M\nNO PNR/s)
    await staff('DELETE', `/admin/agency/offices/BJS001/users/${north.user}`)
    await page.reload()
    await see(h('noRail.heading'))
  })
}
