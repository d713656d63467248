defaults:
  priority: hold
  pool: none

operations:
  addWatchJob:
    route: POST /api/v1/watch-jobs
    tag: order
    summary: Create a watch job that orders when seats become available
    permission: {zh: 创建抢票任务, en: Create a watch job, roles: [customer]}
    rateLimit: hold
    parameters: [IdempotencyKey]
    body: NewWatchJob
    responses:
      201:
        description: The job is running. The same key returns the same job.
        headers: {Location: {schema: {type: string}}}
        schema: WatchJob
    errors:
      [
        BadRequest,
        Unauthenticated,
        ChallengeRequired,
        NotFound,
        Conflict,
        BodyTooLarge,
        UnsupportedMediaType,
        Unprocessable,
        TooManyAttempts,
        Unavailable
      ]

  listWatchJobs:
    route: GET /api/v1/watch-jobs
    tag: order
    summary: List my watch jobs and their events
    permission: {zh: 查看抢票任务, en: List own watch jobs, roles: [customer]}
    pool: readers
    queuePriority: browse
    responses:
      200: {description: The jobs., schema: WatchJobs}
    errors: [Unauthenticated, Unavailable]

  stopWatchJob:
    route: DELETE /api/v1/watch-jobs/{id}
    tag: order
    summary: Stop a watch job; its order is not affected
    permission: {zh: 停止抢票任务, en: Stop a watch job, roles: [customer]}
    pool: readers
    parameters: [{name: id, in: path, required: true, description: A watch_id., schema: {type: string}}]
    responses:
      204: {description: The job has stopped.}
    errors: [Unauthenticated, NotFound, Unavailable]

  listNotificationChannels:
    route: GET /api/v1/me/notification-channels
    tag: account
    summary: List my notification channels
    access: person
    permission: {zh: 查看自己的通知渠道, en: List own notification channels, roles: [customer]}
    pool: readers
    queuePriority: order_read
    responses:
      200: {description: "The channels without their keys, and what kinds there are.", schema: NotificationChannels}
    errors: [Unauthenticated, Unavailable]

  addNotificationChannel:
    route: POST /api/v1/me/notification-channels
    tag: account
    summary: Add a notification channel
    access: person
    permission: {zh: 添加通知渠道, en: Add a notification channel, roles: [customer]}
    askedAgain: another
    body: NewNotificationChannel
    responses:
      201:
        description: The channel is active. Its settings are stored encrypted and are not shown again.
        schema: NotificationChannel
    errors: [BadRequest, Unauthenticated, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  removeNotificationChannel:
    route: DELETE /api/v1/me/notification-channels/{id}
    tag: account
    summary: Remove a notification channel
    access: person
    permission: {zh: 删除通知渠道, en: Remove a notification channel, roles: [customer]}
    parameters: [{name: id, in: path, required: true, schema: {type: string, pattern: "^[0-9]{1,16}$"}}]
    responses:
      204: {description: The channel and its keys are deleted.}
    errors: [Unauthenticated, NotFound, Unavailable]

  testNotificationChannel:
    route: POST /api/v1/me/notification-channels/{id}/test
    tag: account
    summary: Send a test notification
    access: person
    permission: {zh: 测试通知渠道, en: Test a notification channel, roles: [customer]}
    rateLimit: hold # it sends a message to somebody else
    pool: readers
    queuePriority: order_read
    askedAgain: another
    parameters: [{name: id, in: path, required: true, schema: {type: string, pattern: "^[0-9]{1,16}$"}}]
    responses:
      200: {description: "The result, with the service's response.", schema: ChannelReceipt}
    errors: [Unauthenticated, ChallengeRequired, NotFound, TooManyAttempts, Unavailable]

schemas:
  NewWatchJob:
    type: object
    required: [dates, ways, classes, passengers]
    properties:
      dates:
        type: array
        maxItems: 60
        items: {type: string, format: date}
        minItems: 1
        description: On which to get on; any of them.
      ways:
        type: array
        maxItems: 10
        minItems: 1
        items:
          type: object
          required: [from, to]
          additionalProperties: false
          properties:
            from: {type: string, minLength: 1, x-max-bytes: 256, description: "A station's code or name, or a city: all its stations."}
            to: {type: string, minLength: 1, x-max-bytes: 256}
        description: Any of them.
      classes:
        type: array
        maxItems: 16
        items: {type: string, minLength: 1, x-max-bytes: 256}
        minItems: 1
        description: Codes or Chinese names, best first.
      services:
        type: array
        maxItems: 100
        items: {type: string, minLength: 1, x-max-bytes: 256}
        description: "Only these trains, best first; they rank before classes. Case, width and spaces are ignored, any number of a run matches, and
          `*` stands for any text: `G*`. Left out: any train."
      not_services:
        type: array
        maxItems: 100
        items: {type: string, minLength: 1, x-max-bytes: 256}
        description: None of these trains, matched like `services`.
      standing: {type: boolean, description: Accept standing tickets for passengers without a seat.}
      only_tell: {type: boolean, description: "Notify when seats are available, but do not order."}
      relay: {type: boolean, description: "Where no seat is free all the way, seats may be changed once on the train."}
      longer:
        type: boolean
        description: Also accept a ticket for up to three more stops on the same train when quotas block the shorter one. Tried after all exact
          matches. `price_max` applies to the price paid.
      changes:
        type: boolean
        description: Also accept a journey with one change, tried after all direct trains and based on the timetable when the job is created.
          `services` and `classes` apply to both trains.
      waitlist:
        type: boolean
        description: If nothing is available, join the waitlist for all passengers on the exactly matching trains. The deposit is paid like any
          order. Until then the job keeps searching, and an order that it makes replaces the waitlist request. Once the deposit is paid, the
          job orders nothing else. Ignored with `only_tell` or `dry`. Not with a fare that has a contingent.
      dry:
        type: boolean
        description: "Dry run: do everything except place the order, once. The job then ends as `TOLD`, with `tried` in `news`."
      group:
        type: string
        minLength: 1
        maxLength: 40
        description: A group name. Once one job in the group has ordered or notified, the others stop.
      seats:
        type: string
        x-max-bytes: 256
        minLength: 1
        maxLength: 256
        description: "Seat or berth preference, in the syntax of `wish` in an order's leg: `window`, `lower=2`, `1A 1B strictly`."
      begins_at: {type: string, x-max-bytes: 256, format: date-time, description: Do not search before this time.}
      leaves_from: {type: string, pattern: "^[0-2][0-9]:[0-5][0-9]$", description: In the local time of the boarding station.}
      leaves_until:
        type: string
        pattern: ^[0-2][0-9]:[0-5][0-9]$
        description: If earlier than `leaves_from`, the window ends on the morning after each date.
      arrives_by:
        type: string
        pattern: ^[0-2][0-9]:[0-5][0-9]$
        description: The latest arrival, in the local time of the destination. On the day after each date unless it is later than `leaves_from`.
          Like the departure window, it applies to expected times.
      duration_max_minutes: {type: integer, maximum: 20160, minimum: 1, description: Of the journey.}
      price_max: {type: integer, maximum: 10000000000, minimum: 1, description: "Of an adult's ticket without extras and discounts, in the currency's minor unit"}
      product: {type: string, x-max-bytes: 64, description: "The code of a fare. The job takes no other. Left out: the default fare."}
      promo_code:
        type: string
        maxLength: 256
        x-empty: allowed
        description: It must exist. If it is refused when there are seats, the job orders without it, and `news` has the reason.
      passengers: {type: array, maxItems: 60, items: {$ref: NewPassenger, x-unchecked: [type]}, minItems: 1, description: Their `extras` are for all legs.}
      fewest:
        type: integer
        minimum: 1
        description: "If there are not enough seats for everyone, book for at least this many passengers, in the order given, and go on for the
          others. Default: all who have no ticket."
    additionalProperties: false

  WatchJob:
    type: object
    required: [watch_id, status, created_at, order_id, waitlist_order_id, wish, unmatched_services, news]
    additionalProperties: false
    properties:
      watch_id: {type: string, pattern: "^[0-9a-f]{16}$"}
      status:
        type: string
        enum: [WATCHING, ORDERED, TOLD, STOPPED, OVER]
        description: "ORDERED: for everybody who had no ticket; to be paid like any order. After a partial order the job is still WATCHING."
      created_at: {type: string, format: date-time}
      order_id: {type: [string, "null"], description: Its latest order. `party` has all of them.}
      party:
        type: array
        items: {$ref: WatchedPassenger}
        description: In the order of the request. Absent for a job that an earlier release has ordered for.
      disruptions:
        type: array
        items: {$ref: WatchedDisruption}
        description: Up to ten of its trains that are cancelled or at least five minutes late. Absent without any. Once the job has ended,
          only the cancelled ones among those that it or its passengers had to do with.
      waitlist_order_id: {type: [string, "null"], description: "What it has on the waitlist: to be paid, or in the queue."}
      order_status: {$ref: OrderStatus, description: The present status of `order_id`. Only in the list of jobs.}
      waitlist_order_status:
        $ref: OrderStatus
        description: The present status of `waitlist_order_id`. Only in the list of jobs.
      unmatched_services:
        type: array
        items: {type: string}
        description: The entries of `services` that matched no train when the job was created, and those of `not_services` that are no train numbers
          and matched none.
      wish:
        type: object
        required:
          [
            dates,
            ways,
            classes,
            services,
            not_services,
            standing,
            only_tell,
            relay,
            longer,
            changes,
            waitlist,
            dry,
            seats,
            group,
            begins_at,
            leaves_from,
            leaves_until,
            duration_max_minutes,
            price_max,
            passengers,
            fewest
          ]
        properties:
          dates:
            type: array
            items: {type: string, format: date}
            minItems: 1
            description: On which to get on; any of them.
          ways:
            type: array
            minItems: 1
            items:
              type: object
              required: [from, to, from_name, to_name, from_name_en, to_name_en]
              additionalProperties: false
              properties:
                from: {type: string, minLength: 1, description: "A station's code or name, or a city: all its stations."}
                to: {type: string, minLength: 1}
                from_name: {type: string, description: For people.}
                from_name_en: {type: string, description: The same in English.}
                to_name: {type: string}
                to_name_en: {type: string}
            description: Any of them.
          classes:
            type: array
            items: {type: string, minLength: 1}
            minItems: 1
            description: Codes, in order of preference.
          services:
            type: array
            items: {type: string, minLength: 1}
            description: "Only these train numbers, in order of preference; they rank before classes. Empty: any."
          not_services: {type: array, items: {type: string, minLength: 1}, description: None of these train numbers.}
          standing: {type: boolean, description: Accept standing tickets for passengers without a seat.}
          only_tell: {type: boolean, description: "Notify when seats are available, but do not order."}
          relay: {type: boolean}
          longer: {type: boolean}
          changes: {type: boolean}
          waitlist: {type: boolean}
          dry: {type: boolean}
          seats: {type: string, description: "Empty: any."}
          group: {type: string, maxLength: 40, description: "Empty: of none."}
          begins_at: {type: [string, "null"], format: date-time}
          leaves_from:
            type: string
            pattern: ^[0-2][0-9]:[0-5][0-9]$
            description: In the local time of the boarding station.
          leaves_until: {type: string, pattern: "^[0-2][0-9]:[0-5][0-9]$"}
          arrives_by: {type: string, pattern: "^[0-2][0-9]:[0-5][0-9]$", description: Absent without a limit.}
          duration_max_minutes: {type: integer, minimum: 0, description: "0: any"}
          price_max: {type: integer, minimum: 0, description: "Of an adult's ticket, in the currency's minor unit; 0: any"}
          passengers: {type: integer, minimum: 1}
          fewest: {type: integer, minimum: 0, description: "0: only for all"}
          product: {type: string, description: Absent for the default fare.}
          extras: {type: array, items: {$ref: WatchedExtra}, description: Absent without any.}
          promo_code: {type: string, description: Absent without one.}
        additionalProperties: false
      news:
        type: array
        description: The latest, the newest last.
        items:
          type: object
          required: [at, what, why, service, date, class]
          additionalProperties: false
          properties:
            at: {type: string, format: date-time}
            what:
              type: string
              enum: [begun, refused, ordered, told, stopped, over, superseded, joined, waited, left_waiting, tried]
              description: "superseded: another job of its group was first. joined: the waitlist; the deposit is to be paid. waited: that order ended
                without seats. left_waiting: stopped, but the deposit is paid, so that order stays. tried: could have ordered, and was only
                to try."
            why:
              type: [object, "null"]
              description: Why an order was refused or no train will do, or why the server stopped the job.
              required: [code, zh, en]
              properties:
                code: {type: string}
                zh: {type: string}
                en: {type: string}
            service: {type: string}
            date: {type: string, description: Of the train's first stop; empty where no train is meant.}
            class: {type: string}

  WatchedPassenger:
    type: object
    required: [name, status]
    properties:
      name: {type: string}
      status:
        type: string
        enum: [WAITING, ORDERED, PENDING, TICKETED]
        description: "WAITING: has nothing. ORDERED: by this job, which orders once for each passenger. PENDING: has an unpaid hold or a waitlist
          place in another order; if that lapses, the job looks again. TICKETED: by another order."
      order_id: {type: string, description: "Absent for a ticket that another account bought, which the job cannot follow. With WAITING, the order that has lapsed since the job ended."}
      order_status: {$ref: OrderStatus, description: The present status of this passenger's ticket in `order_id`. Only in the list of jobs.}

  WatchedDisruption:
    type: object
    required: [service, date, cancelled, delay_minutes]
    properties:
      service: {type: string}
      date: {type: string, format: date, description: Of the train's first stop.}
      cancelled: {type: boolean}
      delay_minutes: {type: integer, description: "The greater of the delays at the job's two stations."}

  WatchedExtra:
    type: object
    required: [passenger, code, quantity]
    properties:
      passenger: {type: integer, minimum: 0, description: Position in the job's passengers.}
      code: {type: string}
      quantity: {type: integer, minimum: 1}

  WatchJobs:
    type: object
    required: [watch_jobs]
    additionalProperties: false
    properties:
      watch_jobs: {type: array, items: {$ref: WatchJob}, description: "The latest 50, the newest first."}

  NotificationChannel:
    type: object
    required: [id, name, kind, language, events]
    properties:
      id: {type: string}
      name: {type: string}
      kind: {type: string}
      language: {type: string, enum: [zh, en, de, fr, es]}
      events: {type: array, items: {type: string}}

  NewNotificationChannel:
    type: object
    required: [name, kind, settings]
    additionalProperties: false
    properties:
      name: {type: string, minLength: 1, maxLength: 60, x-max-bytes: 60}
      kind: {type: string, description: One of `kinds`., x-max-bytes: 60}
      language: {type: string, enum: [zh, en, de, fr, es]}
      events:
        type: array
        maxItems: 8
        items: {type: string, enum: [ordered, waiting, seats_seen, over, trip_changed, alert], x-unchecked: [type]}
        description: "Only these; none: all of them."
      settings:
        type: object
        additionalProperties: {type: string, maxLength: 2000, x-max-bytes: 2000}
        description: "What this kind needs: docs/guide/notifications.md."

  NotificationChannels:
    type: object
    required: [channels, kinds, browser_key]
    properties:
      channels: {type: array, items: {$ref: NotificationChannel}}
      kinds:
        type: array
        items:
          type: object
          required: [name, settings]
          properties:
            name: {type: string}
            settings:
              type: array
              items:
                type: object
                required: [name, required, secret]
                properties:
                  name: {type: string}
                  required: {type: boolean}
                  secret: {type: boolean}
      browser_key: {type: string, description: The key (VAPID) with which a browser subscribes for the kind web_push.}

  ChannelReceipt:
    type: object
    required: [outcome, said]
    properties:
      outcome: {type: string, enum: [taken, try_again, refused]}
      said: {type: string, description: The service's response.}
