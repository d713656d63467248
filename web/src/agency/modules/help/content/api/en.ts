import type { Article } from '../../articles'

const parameters = ['Parameter', 'Required', 'Meaning']
const fields = ['Field', 'Meaning']
const pnr = ['`pnr`', 'Yes', '5 or 6 letters or digits.']
const route = [
  ['`from`', 'Yes', 'The IATA code of the city or airport of departure.'],
  ['`to`', 'Yes', 'That of the destination.'],
  ['`date`', 'Yes', '`YYYY-MM-DD`, today or later.'],
]
const flightOptions = [
  ['`airline`', 'No', 'An airline code, such as `CA`.'],
  ['`cabin`', 'No', 'A booking class, such as `Y`.'],
  ['`segments`', 'No', 'In place of all of the above, for several flights: 1 to 16 objects with those fields, in order of travel.'],
]

export default [
  {
    title: 'Making a call',
    paragraphs: [
      'Paths submit a task, ask for its status, or are for terminals. POST a signed JSON object in UTF-8; all but the terminals’ also take a form or a query string. Amounts are decimal strings in the currency of your balance. Unknown parameters are rejected.',
      'A submission returns a `taskId` at once. Get the result by callback or from `/api/task_status`. The terminal decides what a result contains; the examples show the main fields of the recommended form.',
      'Paste this function into `bash` with your API key, and run the examples in order, with the PNR and task id that you get. They really book and ticket, and are charged. The function makes a new `requestId` each time; a real program must keep it when it retries.',
    ],
    example: 'call',
    page: '/api-keys',
  },
  {
    title: 'Common parameters',
    paragraphs: ['The first six are for signing methods A and B; method C has headers instead. The rest apply to the paths that submit a task.'],
    table: {
      head: parameters,
      rows: [
        ['`username`', 'Yes', 'Your username.'],
        ['`api_key`', 'Yes', 'The identifier of your API key.'],
        ['`requestId`', 'Yes', '8 to 64 letters, digits or `_ - : .` It identifies one task permanently, so a repeated request is not carried out twice.'],
        ['`timestamp`', 'Yes', 'Unix time in seconds, within 300 seconds of the server’s.'],
        ['`sign_type`', 'No', '`HMAC-SHA256`, or `MD5` (the default).'],
        ['`sign`', 'Yes', 'The signature; see “Signing and callbacks”.'],
        ['`callbackUrl`', 'No', 'Gets the result when the task ends. The default is the key’s callback address.'],
        ['`priority`', 'No', '1 (most urgent) to 5.'],
        ['`office`', 'No', 'The office that does the work, except when authorising a PNR.'],
        ['`terminal_id`', 'No', 'Only this terminal may do it.'],
        ['`terminals`', 'No', 'One of these terminals does it: a list, or ids with commas. Also called `terminal_ids`.'],
        ['`for_each`', 'No', 'With `true`, each listed terminal does it, at full price. Use it only for reads.'],
        ['`group`', 'No', 'A terminal of this group does it.'],
        ['`extra`', 'No', 'Any JSON object of up to 5 levels and 32 KiB. The terminal gets it unchanged.'],
        ['`biz_content`', 'No', 'May hold the operation’s parameters as a JSON string.'],
      ],
    },
  },
  {
    title: 'Responses',
    paragraphs: ['A `code` of 0 with a `taskId` means that the task was accepted, not that it is done.'],
    table: {
      head: fields,
      rows: [
        ['`code`', '0 for success; see “Error codes”.'],
        ['`msg`', 'An explanation. It names a wrong parameter.'],
        ['`requestId`', 'The request’s id.'],
        ['`taskId`', 'The task, such as `T17`.'],
        ['`data`', 'For a submission: `status`, `statusCode` and the fee, `price`. It may be `null` under load.'],
        ['`replayed`', '`true` if the request was a repeat, and this is the earlier task.'],
        ['`serverTime`', 'The server’s Unix time in seconds.'],
      ],
    },
  },
  {
    title: 'Check availability',
    path: '/api/query_av',
    paragraphs: ['Lists flights with their times, cabins, seats and fares. It holds no seat.'],
    table: {
      head: parameters,
      rows: [
        ...route,
        ['`flight`', 'No', 'A flight number, such as `CA1501`.'],
        ...flightOptions,
        ['`maxFare`', 'No', 'The highest fare for one seat. A terminal may ignore it.'],
      ],
    },
    example: 'query_av',
  },
  {
    title: 'Book',
    path: '/api/book_pnr',
    paragraphs: ['Holds seats in a new PNR, without charging the fare. The result’s `fare` becomes the default limit for ticketing. Usual failures: 42202, 42205, 42207, 42208.'],
    table: {
      head: parameters,
      rows: [
        ...route,
        ['`flight`', 'Yes', 'A flight number, such as `CA1501`.'],
        ...flightOptions,
        ['`contact`', 'No', 'A phone number.'],
        ['`passengers`', 'Yes', '1 to 99 passengers, each with the following fields.'],
        ['`.name`', 'Yes', 'Such as `张伟` or `ZHANG/WEI`.'],
        ['`.type`', 'No', '`ADT` adult (the default), `CHD` child or `INF` infant.'],
        ['`.idType`', 'No', '`NI` identity card, `PP` passport or `ID` other.'],
        ['`.idNo`', 'No', 'The document’s number.'],
        ['`.idExpiry`', 'No', 'The document’s last valid day.'],
        ['`.birthday`', 'No', 'The date of birth.'],
        ['`.nationality`', 'No', 'Nationality.'],
        ['`.gender`', 'No', 'Gender.'],
        ['`.phone`', 'No', 'The passenger’s phone number.'],
        ['`.ticketNo`', 'No', 'A ticket number, such as `999-1234567890`.'],
      ],
    },
    example: 'book_pnr',
  },
  {
    title: 'Retrieve a PNR',
    path: '/api/extract_pnr',
    paragraphs: ['Reads the segments, passengers and status of a PNR that is yours, shared with you or authorised for your office. Usual failures: 40302, 40402.'],
    table: { head: parameters, rows: [pnr] },
    example: 'extract_pnr',
  },
  {
    title: 'Issue tickets',
    path: '/api/issue_ticket',
    paragraphs: ['Tickets every passenger of the PNR. The fee and the fare limit are held, and the actual fare is charged. Usual failures: 42201, 42203, 42204, 42210.'],
    table: {
      head: parameters,
      rows: [
        pnr,
        ['`maxFare`', 'No', 'The limit for the whole PNR; by default the fare at booking. With neither, staff normally review the fare.'],
      ],
    },
    example: 'issue_ticket',
  },
  {
    title: 'Get ticket numbers',
    path: '/api/extract_ticket_no',
    paragraphs: ['Reads each passenger’s ticket number from a ticketed PNR.'],
    table: { head: parameters, rows: [pnr] },
    example: 'extract_ticket_no',
  },
  {
    title: 'Authorise a PNR',
    path: '/api/authorize_pnr',
    paragraphs: ['Lets another office use the PNR.'],
    table: {
      head: parameters,
      rows: [
        pnr,
        ['`office`', 'Yes', 'The office to authorise: 3 to 10 letters or digits.'],
      ],
    },
    example: 'authorize_pnr',
  },
  {
    title: 'Cancel passengers',
    path: '/api/cancel_passenger',
    paragraphs: ['Removes some passengers and keeps the others. The result’s `refund` is credited to the payer, up to the fare that was charged. Usual failure: 42209.'],
    table: {
      head: parameters,
      rows: [
        pnr,
        ['`passengers`', 'Yes', 'The passengers to cancel, as in a booking. Only `name` is required.'],
      ],
    },
    example: 'cancel_passenger',
  },
  {
    title: 'Cancel a PNR',
    path: '/api/cancel_pnr',
    paragraphs: ['Cancels all passengers and segments, and cannot be undone. A `refund` is credited once.'],
    table: { head: parameters, rows: [pnr] },
    example: 'cancel_pnr',
  },
  {
    title: 'Refund train tickets',
    isForRail: true,
    paragraphs: ['With `refund: true`, cancelling a PNR refunds its issued tickets, less their fees. Without it a ticketed PNR is refused.'],
  },
  {
    title: 'Get a task’s status',
    path: '/api/task_status',
    paragraphs: ['GET works too. It is free, and each call needs a new `requestId`.'],
    table: {
      head: parameters,
      rows: [
        ['`task_id`', 'Yes', 'The `taskId` of the submission.'],
        ['`offset`', 'No', 'Reads a result above 256 KiB in parts, from 0. Returns `part` in base64, the total `bytes`, and the `next` offset, which is `null` at the end.'],
      ],
    },
    example: 'task_status',
  },
  {
    title: 'Fields of a status and a callback',
    paragraphs: ['A callback has these and `requestId` at the top of its body, except the last four. Without a 2xx answer it is retried after 5 s, 5 min, 30 min, 2 h, 5 h, 10 h and 10 h.'],
    table: {
      head: fields,
      rows: [
        ['`taskId`', 'The task.'],
        ['`type`', 'The operation: the last part of its path.'],
        ['`status`', '待分配, 已分配, 执行中, 已完成 or 失败.'],
        ['`statusCode`', 'The exact state; see the user guide. `DONE`, `FAILED`, `CANCELLED` and `EXPIRED` are final.'],
        ['`code` `msg`', 'Why it failed or is waiting.'],
        ['`result`', 'What the terminal reported; `null` before that, or above 256 KiB.'],
        ['`terminalId` `officeNo`', 'The terminal and office that did it.'],
        ['`pnr`', 'The PNR that was made or used.'],
        ['`finishedAt`', 'When it ended.'],
        ['`createdAt`', 'When it was accepted.'],
        ['`price`', 'The fee.'],
        ['`resultBytes`', 'The result’s length.'],
        ['`parts`', 'With `for_each`, the ids of its parts.'],
      ],
    },
  },
  {
    title: 'Fetch a task (terminal)',
    path: '/api/get_task',
    paragraphs: [
      'A terminal signs by method C, with its id as `X-CP-Key` and its own secret. It gets only tasks assigned to it. Without one, `data` is `null`: ask again after `nextPollMs`.',
      'With `mode` `execute`, do the task; with `verify`, only check whether it was done. Unless the terminal is a simple one, report within `leaseSeconds`, or extend the lease with `/api/v1/agent/heartbeat`.',
      'In the response’s `signals`, `leases` has the milliseconds left, `cancel` lists withdrawn tasks, `quiet` means that no new ones come, `screenshot` asks for the screen, and a new `configuration` asks to register again.',
    ],
    table: {
      head: parameters,
      rows: [
        ['`terminal_id`', 'No', 'Must match `X-CP-Key`.'],
        ['`wait`', 'No', 'Seconds to wait for a task, 0 (the default) to 25.'],
        ['`max`', 'No', 'Returns up to this many tasks, 1 to 16, in the list `data.tasks`.'],
        ['`leases`', 'No', 'The leases in use. Only these are extended; all, if it is omitted.'],
      ],
    },
    example: 'get_task',
  },
  {
    title: 'Report a result (terminal)',
    path: '/api/report_result',
    paragraphs: ['Repeat the report, newly signed, until you get a response; it is charged once. `standing` is `counted`, `repeated`, or `late` if the lease had ended.'],
    table: {
      head: parameters,
      rows: [
        ['`terminal_id`', 'No', 'Must match `X-CP-Key`.'],
        ['`task_id`', 'Yes', 'The task’s `taskId`.'],
        ['`leaseId`', 'Yes', 'The task’s `leaseId`. A simple terminal may omit it.'],
        ['`status`', 'Yes', '`DONE`; `FAILED` if nothing was changed; `TRY_LATER` if a retry may help; `UNKNOWN` if you cannot tell; `NOT_DONE` after verifying.'],
        ['`result`', 'No', 'Any JSON of up to 10 levels and 256 KiB. Its `code` says why it failed, such as `sold_out`, `no_pnr` or `price_changed`; its `refund` is what a cancellation returned.'],
        ['`error_message`', 'No', 'Why it failed, in up to 4,096 bytes.'],
        ['`pnr`', 'No', 'The PNR that was made or used. It may stand in `result`.'],
        ['`tickets` `fare`', 'No', 'The number of tickets issued and their cost. They may stand in `result`. A missing fare, or one above the limit, goes to review.'],
        ['`log`', 'No', 'A list of `command`, `screen` and `at`, up to 64 KiB.'],
        ['`screen`', 'No', 'The screen: `kind` (`text`, `svg`, `png` or `jpeg`) and `body` (base64 for the last two).'],
        ['`upload`', 'No', 'In place of `result`: `bytes` and `sha256` of a large one, uploaded to `/api/v1/agent/tasks/T17/result`.'],
      ],
    },
    example: 'report_result',
  },
  {
    title: 'Parameters for rail offices',
    isForRail: true,
    paragraphs: ['The paths are the same, without `flight`, `airline`, `cabin`, `segments` and `extra`.'],
    table: {
      head: fields,
      rows: [
        ['`from` `to`', 'Station codes.'],
        ['`train`', 'The train. Required to book.'],
        ['`class`', 'Required to book: `O` second, `M` first or `9` business.'],
        ['`trainTypes`', 'For a search: the first letters of the trains, such as `GD`.'],
        ['`passengers`', '1 to 9, each with `name`, `idNo` and `idType`.'],
        ['`.type` `.extras`', 'To book: `ADT`, `CHD`, `INF` or an operator’s code, and a list of codes of extras. A search lists the codes.'],
        ['`product` `promoCode`', 'To book: the code of a fare, and a promo code.'],
        ['`kind`', '`air` or `rail`. Required if you have both kinds of office and nothing else decides.'],
      ],
    },
    example: 'rail',
  },
  {
    title: 'Change rail tickets',
    path: '/api/change_ticket',
    isForRail: true,
    paragraphs: ['Replaces the tickets of one ride. Above the limit it fails with 42203, and the result has the `price`. Other usual failures: 42202, 42209, 42211.'],
    table: {
      head: parameters,
      rows: [
        pnr,
        ['`from` `to` `date` `train` `class`', 'Yes', 'The new ride.'],
        ['`product`', 'No', 'The code of a fare.'],
        ['`passengers`', 'No', 'Those who change, each with a `name`; by default everybody.'],
        ['`segment`', 'No', 'The number of the old ride, if its stations differ and there are several.'],
        ['`maxFare`', 'No', 'The most to pay, with the fee; by default 0.'],
      ],
    },
    example: 'change_ticket',
  },
] satisfies Article[]
