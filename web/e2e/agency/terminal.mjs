// A terminal that a story drives by hand, speaking the protocol of docs/agencies/terminals.md.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { signedHeaders } from '../../../test/drill/agency-caller.mjs'

// Creates and enrols a terminal. `staff` is an administrator's API client.
export async function addTerminal(url, staff, details) {
  const { terminal_id: id } = await staff('POST', '/admin/agency/terminals', details)
  const { code } = await staff('POST', `/admin/agency/terminals/${id}/invitation`)
  const { secret } = await send('/api/v1/agent/enrol', JSON.stringify({ code }))

  async function send(target, body, headers) {
    const response = await fetch(url + target, { method: 'POST', body, headers: { 'content-type': 'application/json', ...headers } })
    const answer = await response.json()
    assert.equal(answer.code, 0, `${target}: ${answer.msg}`)
    return answer.data
  }
  function call(target, fields = {}) {
    const body = JSON.stringify(fields)
    return send(target, body, signedHeaders({ target, body, key: id, secret, id: randomUUID() }))
  }
  const terminal = {
    id, call,
    async take() {
      const task = await call('/api/get_task', { wait: 15 })
      assert(task, `terminal ${id} got no task`)
      return task
    },
    report: (task, fields) => call('/api/report_result', { terminal_id: id, task_id: task.taskId, leaseId: task.leaseId, status: 'DONE', ...fields }),
    // Takes the next task and reports it with these fields, such as `result` and `status`. Returns the task.
    async finish(fields) {
      const task = await terminal.take()
      await terminal.report(task, fields)
      return task
    },
  }
  await call('/api/v1/agent/register', { version: '1.0', system: 'Windows 11' })
  return terminal
}
