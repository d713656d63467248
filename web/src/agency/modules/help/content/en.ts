import type { Articles } from '../articles'
import api from './api/en'

export default {
  guide: [
    {
      title: 'How it works',
      paragraphs: [
        'You submit a task, such as a search, a booking or ticketing, on a page or through the API. The server assigns it to one terminal of an office that you may use. The terminal does the work in its reservation system and reports the result, which appears on the page or is sent to your callback address.',
        'A super admin manages everything. An admin manages the users, offices and terminals of their own branch. A user sees only their own tasks and money.',
      ],
    },
    {
      title: 'Setting up (administrators)',
      steps: [
        'Add an office.',
        'Add a terminal to it, and start the terminal’s program with the one-time code.',
        'Set prices. Until you do, every task is free.',
        'Add a user, give them the office, and top up their balance.',
        'Submit a test task. For a program, create an API key too.',
      ],
      page: '/guide',
    },
    {
      title: 'Submitting a task',
      paragraphs: [
        'Fill in the form, or type or say a sentence such as “查明天北京到上海的航班 CA1501”. You see what was understood and what it costs. A write (booking, ticketing, cancelling or authorising) is sent only after you confirm it.',
        'The server normally chooses the terminal. You can instead name some terminals, and have one of them or each of them do the task. Each copy is charged.',
      ],
      page: '/new-task',
    },
    {
      title: 'Task states',
      table: {
        head: ['State', 'Meaning'],
        rows: [
          ['Pending', 'Waiting for a suitable terminal. `PENDING`'],
          ['Assigned', 'Locked to a terminal, which has not fetched it yet. `ASSIGNED`'],
          ['Running', 'The terminal is working on it. `RUNNING`'],
          ['Waiting to retry', 'Nothing was changed, and it will be tried again. `RETRY_WAIT`'],
          ['Being verified', 'A write may have been done. A terminal is checking. `UNCERTAIN`'],
          ['Needs review', 'An administrator must check the outcome. Do not submit it again. `MANUAL`'],
          ['Done', 'The result is available, and the task is charged. `DONE`'],
          ['Failed', 'It was not done. The task’s page says why. `FAILED`'],
          ['Cancelled', 'It was withdrawn before it changed anything. `CANCELLED`'],
          ['Expired', 'No terminal started it in time. It costs nothing. `EXPIRED`'],
        ],
      },
      page: '/tasks',
    },
    {
      title: 'Balance and charges',
      paragraphs: [
        'When a task is accepted, its fee is held from your balance; for ticketing, so is the fare limit. When it is done, the fee and the actual fare are charged and the rest is released.',
        'A failed task is free, unless its price is charged for every attempt that a terminal starts. Money stays held while a task is being verified or needs review.',
      ],
      page: '/billing',
    },
    {
      title: 'Scheduled tasks',
      paragraphs: ['A schedule submits a task once at a set time, or repeatedly. Each run is an ordinary task and is charged as one.'],
      page: '/schedules',
    },
  ],
  faq: [
    {
      title: 'Why does my task stay pending?',
      paragraphs: ['No suitable terminal is online, or all are busy. A terminal must belong to an office that you may use, support the operation, and be among those that you chose. If none starts the task in time (ten minutes by default), it expires at no charge.'],
      page: '/terminals',
    },
    {
      title: 'What do I do with a task that needs review?',
      paragraphs: ['Its terminal crashed, lost its connection or could not tell the outcome, so the booking or the tickets may exist. Do not submit it again. An administrator looks it up in the reservation system and records the outcome on the task’s page; the held money is then charged or released.'],
      page: '/tasks?state=MANUAL',
    },
    {
      title: 'My request timed out. Will sending it again book twice?',
      paragraphs: ['Not if you keep the `requestId`. Sign the request again and send it with the same id and parameters: you get the same task, marked `replayed`. A new id makes a new task.'],
    },
    {
      title: 'Why is my request refused with 40101?',
      paragraphs: ['The key, the signature, the timestamp or your IP address is wrong, and the response does not say which. The API call log gives the exact reason, and the signature debugger shows the text that the server signed. Common causes are a wrong clock, and a body that was serialised again after signing.'],
      page: '/signature',
    },
    {
      title: 'Why does no callback arrive?',
      paragraphs: ['Callbacks go only to public addresses on ports 80, 443 and 8443, unless the operator allows more. Your program must answer with a 2xx status within 15 seconds. The callback page shows every attempt, and can send a callback again or enable a disabled address.'],
      page: '/callbacks',
    },
    {
      title: 'Why is a terminal offline?',
      paragraphs: ['It has stopped polling, or the server refuses it. Check that its program is running and can reach this server, that its clock is right, and that it is not disabled. Enrolling again or generating a new secret ends the old secret.'],
      page: '/terminals',
    },
    {
      title: 'I lost an API secret. Can I see it again?',
      paragraphs: ['You can see the `api_key` at any time, but its secret is shown once. Generate a new one. The old one keeps working for a grace period (24 hours by default); if it has leaked, disable the key instead.'],
      page: '/api-keys',
    },
    {
      title: 'Why is there no microphone button?',
      paragraphs: ['Voice input needs a browser with speech recognition, such as Chrome, Edge or Safari, and an HTTPS address. The browser may send the audio to its vendor; this server receives only the text.'],
    },
  ],
  api,
  signing: [
    {
      title: 'Signing a request (method C, recommended)',
      steps: [
        'Choose a `requestId` of 8 to 64 letters, digits or `_ - : .` Keep it when you retry. Each `task_status` call needs a new one.',
        'Write six lines, each ending with `\\n`: `CP2-HMAC-SHA256`, the method, the path, the Unix time in seconds, the `requestId`, and the body’s SHA-256 in lower-case hex.',
        'Compute their HMAC-SHA256 with your secret, in base64.',
        'Send the headers `X-CP-Key`, `X-CP-Timestamp`, `X-CP-Nonce` (the `requestId`) and `X-CP-Signature` (`v1=` and the signature).',
      ],
      samples: ['curl', 'java'],
      page: '/signature',
    },
    {
      title: 'Signing the parameters (methods B and A)',
      paragraphs: ['These follow WeChat Pay v2, for programs that already have such code. Method A uses MD5 instead of HMAC-SHA256, and works only if the key and the server allow it. The sample has methods C and B.'],
      steps: [
        'Add `username`, `api_key`, `requestId`, `timestamp` and `sign_type=HMAC-SHA256` to the parameters.',
        'Leave out empty values, sort by name, and join `name=value` with `&`. Write lists and objects as compact JSON with sorted keys.',
        'Append `&key=` and the secret. `sign` is the hex HMAC-SHA256 of that text with the secret.',
      ],
      samples: ['python'],
    },
    {
      title: 'The Python client',
      paragraphs: ['The package signs, retries safely and waits for results. Ask the operator for the folder `clients/python`. This sample really books and tickets a return flight, and is charged.'],
      samples: ['client', 'runClient'],
    },
    {
      title: 'Verifying a callback',
      paragraphs: ['A callback has the Standard Webhooks headers `webhook-id`, `webhook-timestamp` and `webhook-signature`, signed with the key’s callback secret (`whsec_…`). Verify the unparsed body, and answer with 2xx. The same callback can arrive twice.'],
      samples: ['callback'],
      page: '/callbacks',
    },
  ],
  terminal: [
    {
      title: 'A terminal in 30 lines',
      paragraphs: [
        'Add a terminal to get a one-time code. Copy the folder `clients/python` (on the server, `/usr/share/chepiao/python`) to the terminal’s PC, which needs Python 3.15 or later. Save this program as `terminal.py` and start it. Later starts need no flags.',
        'The sample makes up its bookings. Replace its functions with calls to your reservation system before real users get it.',
      ],
      samples: ['terminal', 'runTerminal'],
      page: '/terminals',
    },
    {
      title: 'Reporting results and errors',
      table: {
        head: ['Your function', 'Effect'],
        rows: [
          ['Returns a result', 'The task is done. Include `pnr` and `fare` for a booking, `fare` and `tickets` for ticketing, and `refund` for a cancelled passenger.'],
          ['Raises `NothingChanged`', 'The task fails. Raise it only if you are sure: a timeout does not prove that nothing was booked.'],
          ['Raises anything else, or crashes', 'A read is retried. A write is never simply repeated: it is verified or goes to manual review.'],
        ],
      },
    },
    {
      title: 'A simple terminal without the package',
      paragraphs: [
        'A terminal marked as simple only polls `/api/get_task` and posts to `/api/report_result`, with no heartbeats. It never gets the same write twice.',
        'Report before you poll again: a poll gives up the task in hand, and sends a write to manual review. You write the module `reservations`.',
      ],
      samples: ['simpleTerminal', 'runSimpleTerminal'],
    },
  ],
  errors: [
    {
      title: 'Response codes',
      paragraphs: ['`code` is 0 for success. For a refused request, the HTTP status is its first three digits. In `task_status` and callbacks, it says why a task failed or is waiting.'],
      table: {
        head: ['Code', 'Meaning and what to do'],
        rows: [
          ['40001', 'Invalid parameter. `msg` names it.'],
          ['40101', 'Wrong key, signature, timestamp or IP address. The API call log says which.'],
          ['40301', 'The operation is not permitted or has no price. Ask your administrator.'],
          ['40302', 'You may not use this office, or the PNR’s office has not authorised yours.'],
          ['40401', 'No such task.'],
          ['40402', 'No such PNR.'],
          ['40901', 'The `requestId` was used for another request. Use a new one.'],
          ['40902', 'Reserved. Repeat the request with the same `requestId`.'],
          ['42201', 'Insufficient balance. Top up.'],
          ['42202', 'No seats.'],
          ['42203', 'The fare has changed. Check it, and set a higher `maxFare` if you accept it.'],
          ['42204', 'Already ticketed. Get the ticket numbers instead.'],
          ['42205', 'An identity document is wrong or missing.'],
          ['42206', 'Unknown origin or destination.'],
          ['42207', 'Duplicate booking: a passenger is named twice, or already travels at that time.'],
          ['42208', 'The service, class or date is not on sale.'],
          ['42209', 'The booking has no such passenger.'],
          ['42210', 'The booking was cancelled or has expired.'],
          ['42211', 'The passengers already have tickets for this ride.'],
          ['42212', 'None of your terminals supports this task or its options.'],
          ['42901', 'Too many requests, or the server is busy. Sign again after a few seconds.'],
          ['50001', 'The task failed for another reason, or the server had an error. After a server error, repeat with the same `requestId`.'],
          ['50301', 'The task is waiting because no suitable terminal is online.'],
          ['50401', 'No terminal started the task in time. Submit it with a new `requestId`.'],
          ['50402', 'The outcome is being verified. Wait, and do not submit it again.'],
        ],
      },
    },
  ],
  host: [
    {
      title: 'Host commands for rail offices',
      paragraphs: ['Commands work in any case. Join several with `^`. Seats are held only from `@`. `HELP` lists every command, and `HELP:SD` explains one.'],
      table: {
        head: ['Example', 'Purpose'],
        rows: [
          ['`SI`', 'Sign in; `SI:BJP001` if you have several offices'],
          ['`CD:BEIJING`', 'Find station codes'],
          ['`AV:BJPSHH/25NOV`', 'Availability'],
          ['`FD:1`', 'Fares of line 1'],
          ['`SD1O2`', 'Two second-class (O) seats on line 1. M is first class, and 9 business'],
          ['`SS:G1/O/25NOV/BJPSHH/1`', 'Seats by train number'],
          ['`NM1张三1李四`', 'Passenger names'],
          ['`SSR FOID CR HK/PPE12345678/P1`', 'Passenger 1’s document: NI identity card, PP passport, ID other'],
          ['`CT13800000000`', 'Contact number'],
          ['`PAT:A`', 'Show the price'],
          ['`@`', 'Book, or save the changes'],
          ['`IG`', 'Discard what is not saved'],
          ['`RT:KQ7F3M`', 'Retrieve a PNR'],
          ['`RMK TJ AUTH SHH002`', 'Let another office read the PNR; then `@`'],
          ['`XEP1`', 'Cancel passenger 1; then `@`'],
          ['`XEPNR@KQ7F3M`', 'Cancel an unticketed PNR'],
          ['`ETDZ:1`', 'Pay and issue tickets'],
          ['`DETR:CN/KQ7F3M`', 'Show the tickets'],
          ['`TRFD:CN/KQ7F3M`', 'Quote a refund; add `/D` to carry it out'],
          ['`QT`', 'Count the office’s queues; `QS:SC` opens one'],
          ['`PN`', 'Next page; `PB` goes back'],
        ],
      },
      page: '/host',
      isForRail: true,
    },
  ],
} satisfies Articles
