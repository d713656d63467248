// Checks of the channels drill for SMTP: a provider's sending limit postpones an email, and a rejected recipient fails it.
import { once } from 'node:events'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { Client } from './client.mjs'
import { importLine, newFolder, removeFolder, Server } from './server.mjs'

const replies = [
  ['postponed', '550-5.4.5 Daily user sending limit exceeded.\r\n550 5.4.5 https://support.google.com/mail/?p=DailyLimitExceeded'],
  ['postponed', '550-5.2.1 The user you are trying to contact is receiving mail at a rate that\r\n550 5.2.1 prevents additional messages from being delivered.'],
  ['postponed', '554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException'],
  ['postponed', '550 Sender frequency limited'],
  ['postponed', '550 RP:QRC'],
  ['postponed', '552 5.2.2 Mailbox full'],
  ['failed', '550 5.1.1 No such user'],
  ['postponed', '554 5.7.1 Host 10.5.4.5 is blocked'],
]

// Gives the recipient buyerN@... the N-th reply.
function smtpSession(socket) {
  socket.write('220 mail.test ESMTP\r\n')
  createInterface({ input: socket }).on('error', () => socket.destroy()).on('line', (line) => {
    const recipient = /^RCPT TO:<buyer(\d+)@/.exec(line)
    socket.write(`${recipient ? replies[recipient[1]][1] : line === 'QUIT' ? '221 bye' : '250 ok'}\r\n`)
  })
}

// `until(holds)` polls a condition.
export async function checkMailLimits(check, until) {
  const folder = newFolder('mail-limits')
  importLine(folder, { seats: 100 })
  const relay = createServer(smtpSession).listen(0, '127.0.0.1')
  await once(relay, 'listening')
  const server = new Server(join(folder, 'data'), '--mail-server', `smtp://127.0.0.1:${relay.address().port}`, '--mail-without-tls', '--mail-from', 'rail@example.org')
  await server.start()
  const client = new Client(server.port)
  const counts = async () => {
    const { text } = await client.call('GET', '/metrics')
    const count = (name) => Number(new RegExp(`^chepiao_letters_${name}_total (\\d+)`, 'm').exec(text)[1])
    // A postponed email is counted at each attempt, so only the two together say that this one was attempted.
    return { attempts: count('postponed') + count('failed'), failed: count('failed') }
  }
  for (const [index, [expected, reply]] of replies.entries()) {
    const before = await counts()
    const body = { username: `buyer${index}`, password: 'drill-password-1', email: `buyer${index}@example.org` }
    const signedUp = await client.call('POST', '/api/v1/accounts', { body, key: `account-${index}` })
    let after = before
    await until(async () => {
      after = await counts()
      return after.failed > before.failed || (expected === 'postponed' && after.attempts > before.attempts)
    })
    const outcome = after.failed > before.failed ? 'failed' : after.attempts > before.attempts ? 'postponed' : 'not attempted'
    check(`mail: "${reply.split('\r')[0]}" leaves the email ${expected}`, outcome === expected, `${outcome}; sign-up: ${signedUp.status}`)
  }
  client.close()
  await server.stop()
  relay.close()
  removeFolder(folder)
}
