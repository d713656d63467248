const every = 2000
const linesMax = 500
const messagesMax = 8
const at = (id) => document.getElementById(id)

let language = localStorage.getItem('language') ?? (navigator.language.startsWith('zh') ? 'zh' : 'en')
let token = sessionStorage.getItem('token')
const nothing = { jobs: [], accounts: [], channels: [], messages: [], lines: [] }
let known = nothing
let timer = 0
let isLooking = false

const say = (key) => words[language][key]
const notify = (text) => { if (at('notice').textContent !== text) at('notice').textContent = text }

function make(tag, attributes, ...children) {
  const out = document.createElement(tag)
  for (const [name, value] of Object.entries(attributes)) out.setAttribute(name, value)
  for (const child of children) if (child) out.append(child) // texts become text, never markup
  return out
}

async function ask(path, body, method = body === undefined ? 'GET' : 'POST') {
  const headers = {}
  if (token) headers.Authorization = `Bearer ${token}`
  if (body) headers['Content-Type'] = 'application/json'
  const answer = await fetch(path, {
    method, headers, body: body ? JSON.stringify(body) : undefined, cache: 'no-store',
  })
  const told = answer.status === 204 ? {} : await answer.json()
  if (answer.ok) return told
  if (answer.status === 401 && token) leave(say('expired'))
  throw Object.assign(new Error((language === 'zh' ? told.msg : told.msg_en) ?? say('offline')), { code: told.code })
}

function moment(text) {
  const form = { month: 'numeric', day: 'numeric', hour: '2-digit', minute: '2-digit', second: '2-digit', hour12: false }
  return make('time', { datetime: text }, new Intl.DateTimeFormat(language === 'zh' ? 'zh-CN' : 'en-GB', form).format(new Date(text)))
}
const clockOf = (minutes) => [minutes / 60, minutes % 60].map((part) => String(Math.floor(part)).padStart(2, '0')).join(':')
const badge = (text, kind) => make('span', { class: `badge ${kind}` }, text)
const muted = (...parts) => make('p', { class: 'muted' }, ...parts)
const lineText = (line) => [line.says[language], line.text].filter(Boolean).join(language === 'zh' ? '：' : ': ')

// The same things stay where they are, so that nobody loses what they type or look at.
function show(list, items, draw) {
  const keyOf = (item) => String(item.id ?? item.name)
  const keys = new Set(items.map(keyOf))
  for (const node of [...list.children]) if (!keys.has(node.dataset.key)) node.remove()
  const there = new Map([...list.children].map((node) => [node.dataset.key, node]))
  items.forEach((item, position) => {
    const state = language + JSON.stringify(item)
    let node = there.get(keyOf(item))
    if (node?.state !== state) {
      const next = Object.assign(draw(item), { state })
      next.dataset.key = keyOf(item)
      if (node) exchange(node, next)
      node = next
    }
    if (list.children[position] !== node) list.insertBefore(node, list.children[position] ?? null)
  })
  list.hidden = items.length === 0
  list.nextElementSibling.hidden = items.length > 0
}

function exchange(node, next) {
  const used = node.contains(document.activeElement) ? document.activeElement : null
  const typed = node.querySelector('input')?.value
  node.replaceWith(next)
  if (typed && next.querySelector('input')) next.querySelector('input').value = typed
  if (used) next.querySelector(used.tagName)?.focus()
}

function drawFigures() {
  const count = (list, state) => list.filter((each) => each.state === state).length
  const failed = count(known.messages, 'failed')
  const figures = [
    ['looking', count(known.jobs, 'looking')], ['ordered', count(known.jobs, 'ordered')],
    ['waiting', count(known.messages, 'waiting')], ['failed', failed],
  ]
  at('figures').replaceChildren(...figures.map(([name, number]) =>
    make('div', { class: name === 'failed' && failed ? 'card bad' : 'card' }, make('dt', {}, say(name)), make('dd', {}, String(number)))))
}

function drawJob(job) {
  const kinds = { looking: '', ordered: 'warn', told: 'warn' }
  const wishes = [
    job.days.join(say('between')), job.classes.map((each) => each[language]).join(say('between')), job.trains.join(say('between')),
    (job.leaves_from > 0 || job.leaves_until < 1440) && `${say('leaves')} ${clockOf(job.leaves_from)}–${clockOf(job.leaves_until)}`,
    job.people.join(say('between')), job.only_tell && say('only_tell'), job.is_dry && say('is_dry'),
  ]
  const isOn = job.state === 'looking'
  const button = make('button', { type: 'button', 'aria-label': `${say(isOn ? 'stop' : 'restart')} ${job.name}` }, say(isOn ? 'stop' : 'restart'))
  button.addEventListener('click', () => change(job, isOn ? 'stop' : 'restart'))
  return make('li', { class: 'card' },
    make('div', { class: 'head' }, make('h3', {}, job.name), badge(job.says[language], kinds[job.state] ?? 'quiet')),
    make('p', { class: 'strong' }, job.ways.map((way) => `${way.from} → ${way.to}`).join(say('between'))),
    muted(wishes.filter(Boolean).join(' · ')),
    job.begins && isOn && muted(`${say('begins')} `, moment(job.begins)),
    job.order && make('p', { class: 'ordered' }, `${say('order')} ${job.order}`),
    job.waiting && make('p', {}, `${say('line')} ${job.waiting}`),
    job.log.length > 0 && make('ol', { class: 'last' }, ...job.log.map((line) => make('li', { class: 'muted' }, moment(line.at), ` ${lineText(line)}`))),
    make('div', { class: 'actions' }, button,
      job.can_change && action('change', job.name, () => edit(job.wish)), job.can_change && action('remove', job.name, () => remove(job))))
}

function action(what, name, act) {
  const button = make('button', { type: 'button', 'aria-label': `${say(what)} ${name}` }, say(what))
  button.addEventListener('click', async () => {
    button.disabled = true
    try {
      await act()
    } catch (failure) {
      notify(failure.message)
    }
    button.disabled = false
  })
  return button
}

async function remove(job) {
  if (!confirm(say('sure'))) return
  try {
    await ask(`/api/jobs/${encodeURIComponent(job.name)}`, null, 'DELETE')
    notify('')
  } catch (failure) {
    notify(failure.code === 'job_running' ? say('leaving') : failure.message)
  }
}

// How each key of a job is typed, and what it becomes.
const partsOf = (text) => text.split(/[,，、;；\n]+/).map((part) => part.trim()).filter(Boolean)
const plain = { show: (value) => value ?? '', read: (text) => text.trim() }
const list = { show: (value) => (value ?? []).join(', '), read: partsOf }
const number = { ...plain, read: (text) => (text.trim() ? Number(text) : '') }
const flag = {}
const tickets = { adult: '成人', child: '儿童', student: '学生' }
const ways = {
  show: (value) => (value ?? []).map((way) => `${way.from} – ${way.to}`).join(', '),
  read: (text) => partsOf(text).map((way) => way.split(/\s*[-–—→]+\s*/)).map(([from, to = '']) => ({ from, to })),
}
const people = {
  show: (value) => (value ?? []).map((who) => (who.name
    ? [who.name, language === 'zh' ? tickets[who.ticket] : who.ticket, who.document_end && `#${who.document_end}`].filter(Boolean).join(' ')
    : who)).join(', '),
  read: (text) => partsOf(text).map((typed) => {
    const [who, documentEnd] = typed.split(/[#＃]/).map((part) => part.trim())
    const found = Object.entries(tickets).find((names) => names.some((name) => who.endsWith(` ${name}`)))
    if (!found && !documentEnd) return who
    return {
      name: found ? who.slice(0, who.lastIndexOf(' ')).trim() : who,
      ...(found && { ticket: found[0] }),
      ...(documentEnd && { document_end: documentEnd }),
    }
  }),
}
const moments = { ...plain, show: (value) => (value ?? '').replace(/^(.{10})T(.{5}):00\+08:00$/, '$1 $2') }
const fields = {
  needed: { name: plain, ways, dates: list, people, classes: list, trains: list },
  optional: {
    seats: list, not_trains: list, leaves_from: plain, leaves_until: plain, minutes_max: number, price_max: number, fewest: number, begins: moments,
    accounts: list, group: plain, only_these_stations: flag, longer: flag, changes: flag, waitlist: flag, only_tell: flag, dry: flag,
  },
}
const required = ['name', 'ways', 'dates', 'classes']

function drawField(key, kind, wish) {
  const [label, example] = say('fields')[key]
  const input = make('input', { id: `job_${key}`, name: key, autocomplete: 'off' })
  if (kind === flag) {
    input.type = 'checkbox'
    input.checked = wish[key] ?? false
    return make('label', { class: 'flag' }, input, label)
  }
  input.value = kind.show(wish[key])
  input.required = required.includes(key)
  input.readOnly = key === 'name' && Boolean(wish.name)
  return make('div', {}, make('label', { for: input.id }, label, example && make('small', {}, ` ${example}`)), input)
}

function edit(wish) {
  at('editing').textContent = say(wish.name ? 'change' : 'new_job')
  at('wrong').textContent = ''
  at('editor').dataset.name = wish.name ?? ''
  for (const [where, keys] of Object.entries(fields)) at(where).replaceChildren(...Object.entries(keys).map(([key, kind]) => drawField(key, kind, wish)))
  at('editor').showModal()
}

function typedJob() {
  const job = {}
  for (const [key, kind] of Object.entries({ ...fields.needed, ...fields.optional })) {
    const input = at(`job_${key}`)
    const value = kind === flag ? input.checked : kind.read(input.value)
    if (value !== '' && value !== false && value.length !== 0) job[key] = value
  }
  return job
}

function drawChannel(channel) {
  return make('li', { class: 'head' }, make('span', {}, channel.name, ' ', make('span', { class: 'muted' }, channel.kind)),
    action('test', channel.name, async () => {
      const { outcome, said } = await ask(`/api/channels/${encodeURIComponent(channel.name)}/test`, null)
      notify([`${channel.name}: ${say(outcome)}`, said].filter(Boolean).join(' · '))
    }))
}

async function change(job, how) {
  if (how === 'restart' && job.order && !confirm(say('again'))) return
  try {
    const { changed } = await ask(`/api/jobs/${encodeURIComponent(job.name)}/${how}`, null)
    notify(changed ? '' : say('unchanged'))
    await look()
  } catch (failure) {
    notify(failure.message)
  }
}

function drawAccount(account) {
  const hint = account.asks_for_text ? (account.picture ? say('read') : '') : account.picture ? say('scan') : account.why
  return make('li', { class: 'card' },
    make('div', { class: 'head' }, make('h3', {}, account.name), badge(say(account.is_ready ? 'ready' : 'not_ready'), account.is_ready ? '' : 'warn')),
    account.username && muted(account.username),
    !account.is_ready && hint && make('p', {}, hint),
    account.picture && make('img', { class: 'code', alt: account.asks_for_text ? say('read') : say('scan_of') + account.name, src: `data:image/png;base64,${account.picture}` }),
    account.asks_for_text && drawQuestion(account.name, !!account.picture),
    !account.is_ready && !account.asks_for_text && make('div', { class: 'actions' }, action('new_code', account.name, async () => {
      await ask(`/api/accounts/${encodeURIComponent(account.name)}/sign_in`, null)
      notify(say('new_code_soon'))
    })))
}

function drawQuestion(name, isPicture) {
  const id = `code of ${name}`.replaceAll(' ', '_')
  const input = make('input', { id, inputmode: isPicture ? 'text' : 'numeric', autocomplete: isPicture ? 'off' : 'one-time-code', required: '', maxlength: '20' })
  const form = make('form', { class: 'ask' }, make('label', { for: id }, say(isPicture ? 'letters' : 'code')), input, make('button', { class: 'first' }, say('send')))
  form.addEventListener('submit', async (event) => {
    event.preventDefault()
    try {
      await ask(`/api/accounts/${encodeURIComponent(name)}/answer`, { text: input.value.trim() })
      input.value = ''
      notify(say('sent_code'))
    } catch (failure) {
      notify(failure.message)
    }
  })
  return form
}

function drawMessage(message) {
  const kinds = { waiting: 'warn', sent: '', failed: 'bad' }
  const tried = message.attempts > 1 && ` · ${say('attempts').replace('#', message.attempts)}`
  return make('li', {},
    make('div', { class: 'head' }, make('span', {}, message.title), badge(say('message')[message.state], kinds[message.state])),
    muted(`${message.channel} · `, moment(message.at), tried),
    message.state !== 'sent' && message.said && muted(message.said))
}

const drawLine = (line) =>
  make('li', {}, moment(line.at), make('strong', {}, line.about), ' ', make('span', { class: line.step }, lineText(line)))

function draw() {
  drawFigures()
  show(at('job_list'), known.jobs, drawJob)
  show(at('account_list'), known.accounts, drawAccount)
  show(at('channel_list'), known.channels, drawChannel)
  show(at('message_list'), known.messages.slice(0, messagesMax), drawMessage)
  const lines = at('lines')
  const isAtEnd = lines.scrollHeight - lines.scrollTop - lines.clientHeight < 40
  show(lines, known.lines, drawLine)
  if (isAtEnd) lines.scrollTop = lines.scrollHeight
}

async function look() {
  if (isLooking || !token || document.hidden) return
  isLooking = true
  clearTimeout(timer)
  try {
    const last = known.lines.at(-1)?.id ?? -1
    const [jobs, accounts, channels, messages, news] = await Promise.all(['jobs', 'accounts', 'channels', 'messages', `log?after=${last}`].map((path) => ask(`/api/${path}`)))
    if (token) {
      known = { jobs, accounts, channels, messages, lines: [...known.lines, ...news].slice(-linesMax) }
      if (at('notice').textContent === say('offline')) notify('')
      draw()
    }
  } catch {
    if (token) notify(say('offline'))
  }
  isLooking = false
  timer = setTimeout(look, every)
}

function open() {
  at('door').hidden = Boolean(token)
  at('desk').hidden = at('leave').hidden = !token
  if (token) look()
  else at('username').focus()
}

function leave(why) {
  token = null
  sessionStorage.removeItem('token')
  known = nothing
  at('editor').close()
  draw()
  notify(why)
  open()
}

function speak() {
  document.documentElement.lang = language
  document.title = say('title')
  for (const node of document.querySelectorAll('[data-says]')) node.textContent = say(node.dataset.says)
  at('language').textContent = say('other')
  at('language').lang = language === 'zh' ? 'en' : 'zh'
  draw()
}

at('language').addEventListener('click', () => {
  language = language === 'zh' ? 'en' : 'zh'
  localStorage.setItem('language', language)
  notify('')
  speak()
})
at('leave').addEventListener('click', () => {
  ask('/api/sign_out', null).catch(() => {}) // it ends by itself, too
  leave('')
})
at('door').addEventListener('submit', async (event) => {
  event.preventDefault()
  const button = event.submitter ?? at('door').querySelector('button')
  button.disabled = true
  try {
    const told = await ask('/login', { username: at('username').value, password: at('password').value })
    token = told.access_token
    sessionStorage.setItem('token', token)
    at('password').value = ''
    notify('')
    open()
  } catch (failure) {
    notify(failure.message)
    at('password').select()
  }
  button.disabled = false
})
at('new_job').addEventListener('click', () => edit({}))
at('close').addEventListener('click', () => at('editor').close())
at('job').addEventListener('submit', async (event) => {
  event.preventDefault()
  const name = at('editor').dataset.name
  at('wrong').textContent = ''
  try {
    await ask(name ? `/api/jobs/${encodeURIComponent(name)}` : '/api/jobs', typedJob(), name ? 'PUT' : 'POST')
    at('editor').close()
    notify(say('saved'))
  } catch (failure) {
    at('wrong').textContent = failure.message
  }
})
document.addEventListener('visibilitychange', look)
speak()
open()
