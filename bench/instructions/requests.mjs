// The fixed requests whose instructions are counted. They run one at a time, so each has a commit of its own.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import http from 'node:http'
import { day, traveller } from '../../test/drill/client.mjs'

export const shape = { lines: 1, services: 40, stations: 16, hasGuests: true }

const BROWSER = { accept: '*/*', 'accept-encoding': 'gzip, deflate, br', 'accept-language': 'zh-CN,zh;q=0.9', 'user-agent': 'Mozilla/5.0' }

/**
 * @param {import('../../test/drill/client.mjs').Client} client
 * @param {string} token
 * @param {import('../../test/support/distant-mail-server.mjs').DistantMailServer} mail
 * @returns {Record<string, () => Promise<void>>} in the order in which they must run
 */
export function fixedRequests(client, token, mail) {
  const date = day(3)
  const unpaid = []
  let passengers = 0
  let searches = 0

  async function page(places, options = '') {
    const query = `${places}&date=${date}`
    for (const path of [`journeys?${query}${options}`, `lowest-fares?${query}${options}&days=7`, `alerts?${query}`]) {
      const request = http.get(`http://127.0.0.1:${client.port}/api/v1/${path}`, { agent: client.agent, headers: BROWSER })
      const [response] = await once(request, 'response')
      await response.toArray()
      assert.equal(response.statusCode, 200, path)
    }
  }
  async function hold(buyer = token) {
    const leg = { departure_id: `1-${date.replaceAll('-', '')}`, from: 'L0S0', to: 'L0S15', class: 'second' }
    const held = await client.hold(buyer, { legs: [leg], passengers: [traveller(++passengers)] })
    assert.equal(held.status, 201, held.text)
    return held.body.order_id
  }
  async function purchaseAsGuest() {
    const guest = (await client.call('POST', '/api/v1/guest-sessions', { body: { email: `guest${passengers}@example.org` } })).body.token
    const confirmation = new Promise((resolve) => (mail.onEmail = (_, message) => resolve(message)))
    await client.pay(guest, await hold(guest))
    assert.match(await confirmation, /application\/pdf/)
  }
  const wholeLine = () => page('from=L0S0&to=L0S15')

  return {
    'hold for a new passenger': async () => void unpaid.push(await hold()),
    payment: async () => assert.equal((await client.pay(token, unpaid.pop())).body.status, 'TICKETED'),
    "a guest's purchase with its confirmation": purchaseAsGuest,
    'hold and the results page after it': () => hold().then(wholeLine),
    'cached results page': wholeLine,
    // A repeated parameter changes nothing but the cache key.
    'new results page with changes': () => page('from=L0S2&to=L0S12', `&changes=2&channel=web&channel=${++searches}`),
    'the same for a family of four': () => page('from=L0S2&to=L0S12', `&changes=2&party=adult,adult,:7,:10&channel=web&channel=${++searches}`),
  }
}
