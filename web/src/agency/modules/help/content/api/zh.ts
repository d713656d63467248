import type { Article } from '../../articles'

const parameters = ['参数', '必填', '说明']
const fields = ['字段', '说明']
const pnr = ['`pnr`', '是', 'PNR 编码，5 或 6 位字母或数字。']
const route = [
  ['`from`', '是', '出发城市或机场的三字码。'],
  ['`to`', '是', '到达城市或机场的三字码。'],
  ['`date`', '是', '出发日期，`YYYY-MM-DD`，不能早于今天。'],
]
const flightOptions = [
  ['`airline`', '否', '航空公司二字码，如 `CA`。'],
  ['`cabin`', '否', '舱位代码，如 `Y`。'],
  ['`segments`', '否', '往返或联程时代替以上各项：按时间顺序的 1 至 16 个航段，字段同上。'],
]

export default [
  {
    title: '调用方法',
    paragraphs: [
      '接口分三类：提交任务、查询任务和供终端使用。请求一律 POST 一个 UTF-8 的 JSON 对象并签名；前两类也接受表单和查询字符串。金额是十进制字符串，币种与余额相同，未知的参数会被拒绝。',
      '提交后立即得到 `taskId`，结果通过回调或 `/api/task_status` 获取。结果的内容由终端决定，下面各例列出的是推荐格式的主要字段。',
      '把下面的函数粘贴到 `bash`，填入您的 API 密钥，即可依次运行各个示例；PNR 和任务编号请换成您得到的。示例会真实预订、出票并计费。该函数每次生成新的 `requestId`，正式程序重试时必须沿用原来的。',
    ],
    example: 'call',
    page: '/api-keys',
  },
  {
    title: '公共参数',
    paragraphs: ['前 6 项用于签名方式 A 和 B，方式 C 改用请求头。其余适用于提交任务的接口。'],
    table: {
      head: parameters,
      rows: [
        ['`username`', '是', '用户名。'],
        ['`api_key`', '是', 'API 密钥的标识。'],
        ['`requestId`', '是', '8 至 64 位字母、数字或 `_ - : .`。同一编号永远对应同一个任务，重发不会重复执行。'],
        ['`timestamp`', '是', 'Unix 秒级时间戳，与服务器相差不超过 300 秒。'],
        ['`sign_type`', '否', '`HMAC-SHA256`，或 `MD5`（默认）。'],
        ['`sign`', '是', '签名，算法见“签名与回调”。'],
        ['`callbackUrl`', '否', '任务结束后接收结果的地址，默认为 API 密钥的回调地址。'],
        ['`priority`', '否', '优先级，1（最急）至 5。'],
        ['`office`', '否', '由哪个 Office 执行。在授权 PNR 中含义不同。'],
        ['`terminal_id`', '否', '只由这台终端执行。'],
        ['`terminals`', '否', '由其中一台终端执行，写成列表或用逗号分隔，也可写作 `terminal_ids`。'],
        ['`for_each`', '否', '为 `true` 时，所列终端各执行一次，分别计费。请只用于查询。'],
        ['`group`', '否', '由该分组的终端执行。'],
        ['`extra`', '否', '任意 JSON 对象，原样传给终端，最多 5 层、32 KiB。'],
        ['`biz_content`', '否', '也可以把业务参数写成 JSON 字符串放在这里。'],
      ],
    },
  },
  {
    title: '响应',
    paragraphs: ['`code` 为 0 且带有 `taskId`，表示任务已受理，并不表示已办成。'],
    table: {
      head: fields,
      rows: [
        ['`code`', '0 表示成功，其他见“错误码”。'],
        ['`msg`', '说明。参数有误时指出参数名。'],
        ['`requestId`', '请求的编号。'],
        ['`taskId`', '任务编号，如 `T17`。'],
        ['`data`', '提交任务时含 `status`、`statusCode` 和服务费 `price`；繁忙时可能为 `null`。'],
        ['`replayed`', '为 `true` 表示这是重发，返回的是原来的任务。'],
        ['`serverTime`', '服务器的 Unix 秒级时间戳。'],
      ],
    },
  },
  {
    title: '查询余位',
    path: '/api/query_av',
    paragraphs: ['查询航班的时刻、舱位、余位和票价，不占座。'],
    table: {
      head: parameters,
      rows: [
        ...route,
        ['`flight`', '否', '航班号，如 `CA1501`。'],
        ...flightOptions,
        ['`maxFare`', '否', '每座票价上限。终端可以忽略。'],
      ],
    },
    example: 'query_av',
  },
  {
    title: '预订 PNR',
    path: '/api/book_pnr',
    paragraphs: ['占座并生成 PNR，不扣票款。结果中的 `fare` 是以后出票时默认的票款上限。常见失败：42202、42205、42207、42208。'],
    table: {
      head: parameters,
      rows: [
        ...route,
        ['`flight`', '是', '航班号，如 `CA1501`。'],
        ...flightOptions,
        ['`contact`', '否', '联系电话。'],
        ['`passengers`', '是', '1 至 99 位旅客，每位有以下字段。'],
        ['`.name`', '是', '姓名，如 `张伟` 或 `ZHANG/WEI`。'],
        ['`.type`', '否', '`ADT` 成人（默认）、`CHD` 儿童、`INF` 婴儿。'],
        ['`.idType`', '否', '证件类型：`NI` 身份证、`PP` 护照、`ID` 其他。'],
        ['`.idNo`', '否', '证件号码。'],
        ['`.idExpiry`', '否', '证件有效期。'],
        ['`.birthday`', '否', '出生日期。'],
        ['`.nationality`', '否', '国籍。'],
        ['`.gender`', '否', '性别。'],
        ['`.phone`', '否', '旅客的电话。'],
        ['`.ticketNo`', '否', '13 位票号，如 `999-1234567890`。'],
      ],
    },
    example: 'book_pnr',
  },
  {
    title: '提取 PNR',
    path: '/api/extract_pnr',
    paragraphs: ['读取 PNR 的航段、旅客和状态。只能提取自己的，或已共享、授权给您的 PNR。常见失败：40302、40402。'],
    table: { head: parameters, rows: [pnr] },
    example: 'extract_pnr',
  },
  {
    title: '出票',
    path: '/api/issue_ticket',
    paragraphs: ['为 PNR 中的全部旅客出票。受理时冻结服务费和票款上限，完成后按实际票款扣除。常见失败：42201、42203、42204、42210。'],
    table: {
      head: parameters,
      rows: [
        pnr,
        ['`maxFare`', '否', '整个 PNR 的票款上限，默认为预订时的票价。两者都没有时，票款默认转人工核定。'],
      ],
    },
    example: 'issue_ticket',
  },
  {
    title: '提取票号',
    path: '/api/extract_ticket_no',
    paragraphs: ['读取已出票 PNR 中每位旅客的票号。'],
    table: { head: parameters, rows: [pnr] },
    example: 'extract_ticket_no',
  },
  {
    title: '授权 PNR',
    path: '/api/authorize_pnr',
    paragraphs: ['允许另一个 Office 使用该 PNR。'],
    table: {
      head: parameters,
      rows: [
        pnr,
        ['`office`', '是', '被授权的 Office，3 至 10 位字母或数字。'],
      ],
    },
    example: 'authorize_pnr',
  },
  {
    title: '取消旅客',
    path: '/api/cancel_passenger',
    paragraphs: ['从 PNR 中取消部分旅客，其他旅客不受影响。结果中的 `refund` 退回付款人的余额，最多为已扣的票款。常见失败：42209。'],
    table: {
      head: parameters,
      rows: [
        pnr,
        ['`passengers`', '是', '要取消的旅客，字段与预订相同，只有 `name` 必填。'],
      ],
    },
    example: 'cancel_passenger',
  },
  {
    title: '取消 PNR',
    path: '/api/cancel_pnr',
    paragraphs: ['取消全部旅客和全部航段，不能撤销。`refund` 同样退回余额，重复取消不会再退。'],
    table: { head: parameters, rows: [pnr] },
    example: 'cancel_pnr',
  },
  {
    title: '退火车票',
    isForRail: true,
    paragraphs: ['取消 PNR 时传 `refund: true`，会退掉已出的票，并扣除退票费；否则已出票的 PNR 不能取消。'],
  },
  {
    title: '查询任务',
    path: '/api/task_status',
    paragraphs: ['也可以用 GET，不收费。每次调用都要用新的 `requestId`。'],
    table: {
      head: parameters,
      rows: [
        ['`task_id`', '是', '提交时得到的 `taskId`。'],
        ['`offset`', '否', '分段读取超过 256 KiB 的结果，从 0 开始。返回 base64 的 `part`、总长度 `bytes` 和下一段的位置 `next`（最后一段为 `null`）。'],
      ],
    },
    example: 'task_status',
  },
  {
    title: '任务状态和回调的字段',
    paragraphs: ['回调把这些字段和 `requestId` 放在请求体的顶层，但不含最后 4 项。未收到 2xx 时，依次在 5 秒、5 分钟、30 分钟、2 小时、5 小时、10 小时、10 小时后重试。'],
    table: {
      head: fields,
      rows: [
        ['`taskId`', '任务编号。'],
        ['`type`', '业务类型，即路径的最后一段。'],
        ['`status`', '待分配、已分配、执行中、已完成或失败。'],
        ['`statusCode`', '更细的状态，见“使用指南”。`DONE`、`FAILED`、`CANCELLED`、`EXPIRED` 表示已结束。'],
        ['`code` `msg`', '失败或等待的原因。'],
        ['`result`', '终端回报的结果；尚无结果或超过 256 KiB 时为 `null`。'],
        ['`terminalId` `officeNo`', '执行任务的终端和 Office。'],
        ['`pnr`', '生成或用到的 PNR。'],
        ['`finishedAt`', '结束时间。'],
        ['`createdAt`', '受理时间。'],
        ['`price`', '服务费。'],
        ['`resultBytes`', '结果的字节数。'],
        ['`parts`', '使用 `for_each` 时各子任务的编号。'],
      ],
    },
  },
  {
    title: '终端领取任务',
    path: '/api/get_task',
    paragraphs: [
      '终端用方式 C 签名，`X-CP-Key` 是终端编号，密钥是终端自己的。只会领到分配给本终端的任务；没有任务时 `data` 为 `null`，请在 `nextPollMs` 毫秒后再来。',
      '`mode` 为 `execute` 时执行任务；为 `verify` 时只核实是否已办成，不得改动。除简易终端外，须在 `leaseSeconds` 秒内回报，或调用 `/api/v1/agent/heartbeat` 续租。',
      '响应的 `signals` 中，`leases` 是各租约剩余的毫秒数，`cancel` 是已撤回的任务，`quiet` 表示暂停派发，`screenshot` 要求上传屏幕，`configuration` 变化时应重新注册。',
    ],
    table: {
      head: parameters,
      rows: [
        ['`terminal_id`', '否', '终端编号，须与 `X-CP-Key` 相同。'],
        ['`wait`', '否', '没有任务时等待的秒数，0（默认）至 25。'],
        ['`max`', '否', '一次最多领取几个，1 至 16；任务改在 `data.tasks` 列表中返回。'],
        ['`leases`', '否', '仍在执行的租约，只有这些会续租；省略则全部续租。'],
      ],
    },
    example: 'get_task',
  },
  {
    title: '终端回报结果',
    path: '/api/report_result',
    paragraphs: ['没有收到响应时请重新签名再发，不会重复扣费。`standing` 为 `counted`（已采纳）、`repeated`（此前已收到）或 `late`（租约已结束，只存档）。'],
    table: {
      head: parameters,
      rows: [
        ['`terminal_id`', '否', '终端编号，须与 `X-CP-Key` 相同。'],
        ['`task_id`', '是', '领到的 `taskId`。'],
        ['`leaseId`', '是', '领到的 `leaseId`。简易终端可以省略。'],
        ['`status`', '是', '`DONE` 已办成；`FAILED` 没有任何变更；`TRY_LATER` 没有变更，可以重试；`UNKNOWN` 无法确定；`NOT_DONE` 经核实没有办成。'],
        ['`result`', '否', '任意 JSON，最多 10 层、256 KiB。失败时可用其中的 `code` 说明原因，如 `sold_out`、`no_pnr`、`price_changed`；取消时用 `refund` 回报退款。'],
        ['`error_message`', '否', '失败原因，最多 4096 字节。'],
        ['`pnr`', '否', '生成或用到的 PNR，也可以写在 `result` 中。'],
        ['`tickets` `fare`', '否', '出票的张数和票款，也可以写在 `result` 中。缺少票款或超过上限时转人工处理。'],
        ['`log`', '否', '指令记录：`command`、`screen`、`at` 的列表，最多 64 KiB。'],
        ['`screen`', '否', '当前屏幕：`kind`（`text`、`svg`、`png`、`jpeg`）和 `body`（后两种用 base64）。'],
        ['`upload`', '否', '代替 `result`：已分段上传到 `/api/v1/agent/tasks/T17/result` 的大结果的 `bytes` 和 `sha256`。'],
      ],
    },
    example: 'report_result',
  },
  {
    title: '铁路 Office 的参数',
    isForRail: true,
    paragraphs: ['路径相同，但没有 `flight`、`airline`、`cabin`、`segments` 和 `extra`。'],
    table: {
      head: fields,
      rows: [
        ['`from` `to`', '车站三字码。'],
        ['`train`', '车次，预订时必填。'],
        ['`class`', '席别，预订时必填：`O` 二等座、`M` 一等座、`9` 商务座。'],
        ['`trainTypes`', '查询时只要这些字头的车次，如 `GD`。'],
        ['`passengers`', '1 至 9 位旅客，各有 `name`、`idNo` 和 `idType`。'],
        ['`.type` `.extras`', '预订时的票种（`ADT`、`CHD`、`INF` 或运营方的代码）和附加服务代码列表。代码见查询结果。'],
        ['`product` `promoCode`', '预订时的票价产品代码和优惠码。'],
        ['`kind`', '`air` 或 `rail`。两类 Office 都有而其他参数无法区分时必填。'],
      ],
    },
    example: 'rail',
  },
  {
    title: '铁路改签',
    path: '/api/change_ticket',
    isForRail: true,
    paragraphs: ['改签一程的车票。补款超过上限时以 42203 失败，结果中的 `price` 是报价。其他常见失败：42202、42209、42211。'],
    table: {
      head: parameters,
      rows: [
        pnr,
        ['`from` `to` `date` `train` `class`', '是', '新行程。'],
        ['`product`', '否', '票价产品代码。'],
        ['`passengers`', '否', '改签的旅客，各有 `name`；默认全部。'],
        ['`segment`', '否', '原行程的序号。有多程且起止站不同时填写。'],
        ['`maxFare`', '否', '补款上限，含改签费；默认为 0。'],
      ],
    },
    example: 'change_ticket',
  },
] satisfies Article[]
