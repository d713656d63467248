// A new operator goes from an empty folder to a line on sale, with reloads and second thoughts on the way.
import assert from 'node:assert/strict'
import { zip } from '../../../test/drill/zip-writer.mjs'
import { signInToApi } from './harness.mjs'
import { activate, administrator, coastCoaches, continueToReview, createAdministrator, describeOperator, fillLine, firstLine, openSetupLink } from './setup.steps.mjs'
import { followSidebar, sidebar } from './sidebar.steps.mjs'

export const server = { empty: true }
export const variants = ['en-phone', 'zh-desktop']

const feed = zip(Object.entries({
  'network.toml': 'name = "Valley Railway"\ncurrency = "CHF"\nzone = "Europe/Zurich"\n',
  'stations.csv': 'code,name\nNOR,Northport\nSOU,Southgate\n',
  'services.csv': 'key,numbers,kind,days\nD1,D1,D,daily\n',
  'stops.csv': 'key,sequence,station,arrive,depart,km\nD1,1,NOR,,08:00,0\nD1,2,SOU,09:30,,200\n',
}))

export default async function ({ open, step, t, server, language }) {
  const names = language === 'zh' ? ['昆明', '楚雄', '大理'] : firstLine.stops.map(([name]) => name)
  const line = { ...firstLine, stops: firstLine.stops.map(([, ...times], index) => [names[index], ...times]) }
  const owner = await open()
  const { page, button, field } = owner

  await step('without the link, the page says where to find it', async () => {
    await owner.goto('/setup')
    await page.getByText(t('c.setup.needsLink.heading')).waitFor()
  })
  await step('the link leaves the address bar, and outlives a reload', async () => {
    await openSetupLink(owner, server)
    await page.waitForURL((url) => url.hash === '')
    await page.reload()
    await button(t('c.setup.administrator.action')).click()
    await owner.inspect('administrator')
    await createAdministrator(owner)
  })
  await step('the console leads back to the setup', async () => {
    await owner.goto('/customers')
    await page.getByRole('link', { name: t('c.setup.banner.action') }).click()
    await field(t('c.setup.operator.name')).waitFor()
    const checkedPreset = () => page.locator('[name=preset]:checked').inputValue()
    await field(t('c.setup.operator.currency')).selectOption('CNY')
    assert.equal(await checkedPreset(), 'coach')
    await page.locator('[name=preset][value=rail]').check()
    await owner.inspect('operator')
    await describeOperator(owner, coastCoaches)
  })
  await step("an upload keeps the operator's name, and brings its own zone", async () => {
    await field(t('c.setup.timetable.upload')).check()
    await page.locator('input[type=file]').setInputFiles({ name: 'feed.zip', mimeType: 'application/zip', buffer: feed })
    await continueToReview(owner)
    assert.match(await page.locator('main dl').innerText(), /Coast Coaches[^]*EUR[^]*Europe\/Zurich/)
    await page.locator('main dl').getByText(t('c.setup.preset.names.rail')).waitFor()
    const { api } = await signInToApi(server.url, administrator.username, administrator.password)
    const { drafts: [{ id }] } = await api('GET', '/admin/catalog/drafts')
    const formations = await api('GET', `/admin/catalog/drafts/${id}/formations`)
    assert.deepEqual(formations.items.map(({ key }) => key), ['bus45', 'bus49', 'standard'])
  })
  await step('the operator drops the upload and types a line, which outlives a reload', async () => {
    await button(t('c.setup.review.redo')).click()
    await field(t('c.setup.line.number')).waitFor()
    await button(t('c.setup.back')).click()
    await describeOperator(owner, coastCoaches)
    await fillLine(owner, line)
    await field(t('c.catalog.fields.mode')).selectOption('bus')
    await page.reload()
    assert.equal(await field(t('c.setup.line.fare')).inputValue(), '19.90')
    await owner.inspect('line')
    await continueToReview(owner)
    await page.getByRole('row', { name: `${names[0]} → ${names[1]}` }).getByText(/(€|EUR).*12\.30/).waitFor()
    await owner.inspect('review')
  })
  await step('activation puts it on sale', async () => {
    await activate(owner)
    await owner.inspect('done')
    const settings = await owner.api('GET', '/settings')
    assert.deepEqual([settings.operator_name, settings.currency, settings.zone], Object.values(coastCoaches))
    assert.deepEqual([settings.country, settings.languages], ['PT', owner.language === 'zh' ? ['zh', 'en'] : ['en']])
    assert.equal(settings.presale_days, 180)
    const { journeys } = await owner.api('GET', `/journeys?from=${names[1]}&to=${names[2]}&date=${settings.last_date}`)
    assert.deepEqual(journeys.map(({ legs, classes, fares_assumed }) => [legs[0].service, classes[0].available, classes[0].price.amount, fares_assumed]), [['C1', 50, 670, false]])
    const back = await owner.api('GET', `/journeys?from=${names[2]}&to=${names[1]}&date=${settings.last_date}`)
    assert.deepEqual(back.journeys.map(({ legs: [leg], classes }) => [leg.service, leg.mode, leg.departs_at.slice(11, 16), classes[0].price.amount]), [['C2', 'bus', '14:00', 670]])
    await owner.goto(`/departures/${back.journeys[0].legs[0].departure_id}`)
    await page.getByRole('heading', { name: t('c.departures.chart.seats') }).waitFor()
    assert.doesNotMatch(await page.locator('body').innerText(), /train|coach \d|\d 车|列车|车次|车厢/i)
    await owner.inspect('departure')
  })
  await step('the sidebar has what one bus line needs, and the rest under More', async () => {
    const links = await (await sidebar(owner)).getByRole('link').allInnerTexts()
    assert(links.length >= 12 && links.length <= 15, String(links))
    await page.keyboard.press('Escape')
    await followSidebar(owner, '/console/catalog/quotas')
    await owner.inspect('more')
  })
}
