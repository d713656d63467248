import { describe, expect, it, vi } from 'vitest'
import { ApiError } from '@/api/problem'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { accessApi, type Grant } from './api'
import ClientsPage from './ClientsPage.vue'
import RolesPage from './RolesPage.vue'
import StaffPage from './StaffPage.vue'

const gate = { name: 'gate', title_zh: '检票员', title_en: 'Gate', standard: true, permissions: ['checkIn'] }
const permissions = [
  { name: 'checkIn', text_zh: '检票', text_en: 'Check tickets in' },
  { name: 'runJob', text_zh: '运行每日任务', text_en: 'Run a daily job' },
]
const groups = [{ name: 'work', title_zh: '工作', title_en: 'Work', permissions: ['checkIn', 'runJob'] }]
const grant = (changes: Partial<Grant> = {}): Grant => ({ grant_id: 7, username: 'wei', role: 'gate', scope: '/', until: null, ...changes })

describe('staff', () => {
  async function shownTo(allowed: string[], grants: Grant[]) {
    await signInWith('listGrants', 'listRoles', ...allowed)
    vi.spyOn(accessApi, 'grants').mockResolvedValue({ grants })
    vi.spyOn(accessApi, 'roles').mockResolvedValue({ roles: [gate], permissions })
    return mountPage(StaffPage)
  }

  it('shows who has which role, where and until when', async () => {
    const { rows, button } = await shownTo([], [grant({ second_factor: 'missing' }), grant({ grant_id: 8, scope: '/acme', until: '2026-12-24T18:00:00+08:00' })])
    expect(rows()).toEqual(['wei | Gate | Missing | Everything | Never', expect.stringMatching(/\/acme \| 24 Dec 2026.*18:00$/)])
    expect(button('Grant role')).toBeUndefined()
  })

  it("grants a role without expiry, or until a time in the operator's zone", async () => {
    const give = vi.spyOn(accessApi, 'grant').mockResolvedValue(grant())
    const { view, press, submit } = await shownTo(['giveRole'], [])
    await press('Grant role')
    await submit({ Username: ' wei ' })
    expect(give).toHaveBeenLastCalledWith({ username: 'wei', role: 'gate', scope: '/' })
    expect(view.find('form').exists()).toBe(false)
    await press('Grant role')
    await submit({ Username: 'wei', Expires: '2026-12-24T18:00' })
    expect(give.mock.lastCall?.[0].until).toBe('2026-12-24T10:00:00.000Z')
  })

  it('says that there is no email, and gives a link to hand over', async () => {
    const invitation = {
      invitation_id: 1, email: 'li@example.org', role: 'gate', role_zh: '检票员', role_en: 'Gate', scope: '/', until: null,
      invited_by: 'staff', emailed: false, expires_at: '2026-12-24T18:00:00+08:00', expired: false,
    }
    vi.spyOn(accessApi, 'invitations').mockResolvedValue({ invitations: [], sends_email: false })
    const invite = vi.spyOn(accessApi, 'invite').mockResolvedValue({ invitation, link: '/console/invitation#token=abc' })
    const { view, press, submit } = await shownTo(['giveRole', 'inviteStaff', 'listInvitations', 'checkIn'], [])
    await press('Invite staff')
    expect(view.find('dialog').text()).toContain('No email can be sent')
    await submit({ 'Email address': invitation.email })
    expect(invite).toHaveBeenCalledWith({ email: invitation.email, role: 'gate', language: 'en' })
    expect(view.find('code').text()).toBe(`${location.origin}/console/invitation#token=abc`)
  })

  it('explains why the last administrator stays', async () => {
    vi.spyOn(accessApi, 'revoke').mockRejectedValue(new ApiError({ code: 'not_allowed', status: 403, text: undefined, field: 'last_administrator' }))
    const { view, press, submit } = await shownTo(['takeRole'], [grant()])
    await press('Revoke')
    await submit()
    expect(view.text()).toContain('Appoint another one first')
  })
})

it('offers a new role only permissions that the user has, and no id that is taken', async () => {
  await signInWith('listRoles', 'putRole', 'checkIn')
  vi.spyOn(accessApi, 'roles').mockResolvedValue({ roles: [gate], permissions, groups })
  const save = vi.spyOn(accessApi, 'saveRole').mockResolvedValue(gate)
  const { view, press, submit } = await mountPage(RolesPage)
  await press('New role')
  expect(view.find('fieldset').text()).toBe('Work0 / 1')
  await view.find('[type=checkbox]').setValue(true)
  await submit({ Name: 'Platform', Id: 'gate' })
  expect(view.text()).toContain('already in use')
  await submit({ Id: ' Ｐlatform-2 ' })
  expect(save).toHaveBeenCalledExactlyOnceWith('platform-2', 'Platform', ['checkIn'], true)
})

it('selects a whole group, or only what the search shows of it', async () => {
  await signInWith('listRoles', 'putRole', 'checkIn', 'runJob')
  vi.spyOn(accessApi, 'roles').mockResolvedValue({ roles: [gate], permissions, groups })
  const save = vi.spyOn(accessApi, 'saveRole').mockResolvedValue(gate)
  const { view, press, submit } = await mountPage(RolesPage)
  await press('New role')
  const all = view.find<HTMLInputElement>('[aria-label="Select all: Work"]')
  await all.setValue(true)
  await view.find('[type=search]').setValue('JOB daily')
  expect(view.findAll('fieldset label').map((each) => each.text())).toEqual(['Run a daily job'])
  await all.setValue(false)
  await view.find('[type=search]').setValue('')
  expect(all.element.indeterminate).toBe(true)
  await submit({ Name: 'Door', Id: 'door' })
  expect(save).toHaveBeenCalledWith('door', 'Door', ['checkIn'], true)
})

describe('API clients', () => {
  async function shownTo(...allowed: string[]) {
    await signInWith('listClients', ...allowed)
    vi.spyOn(accessApi, 'clients').mockResolvedValue({ clients: [{ client_id: 'kiosk', title: 'Hall 2', created_at: '2026-12-17T14:00:00+08:00' }] })
    return mountPage(ClientsPage)
  }

  it('shows a new secret, and does not replace one by accident', async () => {
    const save = vi.spyOn(accessApi, 'saveClient').mockResolvedValue({ client_id: 'gate-3', client_secret: 's3cret' })
    const { view, press, submit } = await shownTo('putClient')
    await press('New API client')
    await submit({ 'Client id': 'kiosk', 'Purpose or owner': 'Gate 3' })
    await submit({ 'Client id': 'gate-3' })
    expect(save).toHaveBeenCalledExactlyOnceWith('gate-3', 'Gate 3', true)
    expect(view.find('code').text()).toBe('s3cret')
    expect(view.find('form').exists()).toBe(false)
  })

  it('asks before it deletes one', async () => {
    const remove = vi.spyOn(accessApi, 'deleteClient').mockResolvedValue(undefined)
    const { press, submit } = await shownTo('deleteClient')
    await press('Delete')
    expect(remove).not.toHaveBeenCalled()
    await submit()
    expect(remove).toHaveBeenCalledWith('kiosk')
  })

  it('offers no changes to those who may only list them', async () => {
    const { view, rows } = await shownTo()
    expect(rows()[0]).toContain('Hall 2')
    expect(view.findAll('button')).toHaveLength(0)
  })
})
