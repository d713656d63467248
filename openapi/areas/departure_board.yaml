defaults:
  tag: staff
  priority: money
  pool: console
  queuePriority: order_read

operations:
  listDepartures:
    route: GET /api/v1/admin/departures
    summary: List departures with their state and load
    description: Past days are included. A departure that was sold or changed is shown as it was recorded, even if the catalog no longer has it.
      All others come from the timetable in force.
    permission:
      zh: 查看班次列表
      en: List departures and their load
      roles: [dispatcher, clerk, gate, support, finance, auditor]
    audit: by_handler
    parameters:
      - name: date
        in: query
        required: false
        description: The service day; with `station`, the date at that station. Today by default.
        schema: {type: string, format: date, x-empty: absent}
      - name: station
        in: query
        required: false
        description: A station or city, by code or name.
        schema: {type: string, x-max-bytes: 256, x-empty: absent}
      - {name: train, in: query, required: false, description: The start of a train number., schema: {type: string, x-max-bytes: 256, x-empty: absent}}
      - name: state
        in: query
        required: false
        description: Only departures in this state.
        schema: {type: string, enum: [delayed, cancelled, shortened, sales_closed, waitlisted], x-empty: absent}
      - name: until
        in: query
        required: false
        description: The last day of a period of up to 31 days.
        schema: {type: string, format: date, x-empty: absent}
      - name: upcoming
        in: query
        required: false
        description: Only those that have not left their `stop` yet.
        schema: {type: boolean, x-empty: absent}
      - name: sort
        in: query
        required: false
        description: "`load` is `peak_permille`. `train` puts an exact match of the `train` parameter first. A leading `-` reverses the order."
        schema:
          type: string
          enum: [time, train, sold, load, waiting, delay, -time, -train, -sold, -load, -waiting, -delay]
          default: time
          x-empty: absent
      - name: limit
        in: query
        required: false
        description: Departures on a page.
        schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      - name: cursor
        in: query
        required: false
        description: The `next_cursor` of the page before.
        schema: {type: string}
    responses:
      200: {description: One page., schema: DepartureBoard}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getDepartureChart:
    route: GET /api/v1/admin/departures/{id}/chart
    summary: Get who sits where on a departure
    description: Seats, tickets, blocks, quotas and waitlist of an open or past departure. It holds no personal data.
    permission:
      zh: 查看班次席位图
      en: See the seat chart of a departure
      roles: [dispatcher, clerk, gate, support, finance, auditor]
    audit: by_handler
    parameters: [DepartureId]
    responses:
      200: {description: The chart., schema: DepartureChart}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  getDepartureImpact:
    route: GET /api/v1/admin/departures/{id}/impact
    summary: Count the passengers that a change would affect
    description: Without parameters the change is a cancellation. With `formation` the counts are lower bounds. Nothing is changed.
    permission: {zh: 查看运行调整影响的旅客人数, en: Count the passengers that a change affects, roles: [dispatcher]}
    audit: status_only
    parameters:
      - DepartureId
      - {name: from, in: query, required: false, description: "To shorten it: the new origin.", schema: {type: string}}
      - {name: to, in: query, required: false, description: "To shorten it: the new terminus.", schema: {type: string}}
      - name: formation
        in: query
        required: false
        description: "To swap its coaches: the new formation."
        schema: {type: string}
    responses:
      200: {description: The counts., schema: DepartureImpact}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  getDeparturePassengers:
    route: GET /api/v1/admin/departures/{id}/passengers
    summary: Get the names of a departure's passengers
    description: The access is written to the audit log.
    permission: {zh: 查看班次的乘车人姓名, en: See the names of a departure's passengers, roles: [support]}
    audit: status_only
    parameters: [DepartureId]
    responses:
      200: {description: In the order of the chart., schema: DeparturePassengers}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  getManifest:
    route: GET /api/v1/admin/departures/{id}/manifest
    summary: Download the crew manifest of a departure
    description: Sold tickets by coach and seat. The PDF also lists who boards and leaves at each stop. The access is written to the audit log.
    permission: {zh: 下载乘务名单, en: Download a crew manifest, roles: [dispatcher, gate, support]}
    audit: status_only
    pool: reports
    parameters:
      - DepartureId
      - name: format
        in: query
        required: false
        description: The kind of file.
        schema: {type: string, enum: [pdf, xlsx, csv], default: pdf}
      - name: lang
        in: query
        required: false
        description: The language of the file.
        schema: {type: string, enum: [zh, en], description: "Default: `zh` for an operator in China or whose shop is Chinese first, otherwise `en`."}
      - name: names
        in: query
        required: false
        description: Adds names and masked document numbers. It needs the permission `getDeparturePassengers`.
        schema: {type: boolean}
    responses:
      200:
        description: The file.
        content:
          application/pdf: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
          text/csv: {schema: {type: string}}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

schemas:
  BoardStop:
    type: object
    required: [station, delay_minutes, served]
    properties:
      station: {$ref: StationRef}
      arrives_at: {type: string, format: date-time, description: As scheduled. Absent at the first stop of the route.}
      departs_at: {type: string, format: date-time, description: As scheduled. Absent at the last stop of the route.}
      skipped: {type: boolean, description: Present if a realtime feed says that the train does not stop here.}
      arrival_delay_minutes:
        type: integer
        minimum: 0
        description: Present if it differs from `delay_minutes`, which is that of the departure.
      platform: {type: string, description: Only where it is known.}
      delay_minutes: {type: integer, minimum: 0}
      early_minutes: {type: integer, minimum: 1, description: Present if the train is early here.}
      served: {type: boolean, description: "False if the departure is cancelled, or shortened so that it does not call here."}

  BoardDeparture:
    type: object
    required:
      [
        departure_id,
        date,
        service,
        kind,
        origin,
        terminus,
        stop,
        status,
        phase,
        delay_minutes,
        sales_closed,
        seats,
        sold,
        held,
        peak,
        peak_permille,
        load_permille,
        waiting_orders,
        waiting_passengers
      ]
    properties:
      departure_id: {type: string}
      date: {type: string, format: date, description: Service day.}
      service: {type: string, description: Train number as shown.}
      title: {$ref: ServiceTitle}
      mode: {$ref: TransportMode}
      kind: {type: string}
      origin: {$ref: BoardStop}
      terminus: {$ref: BoardStop}
      stop: {$ref: BoardStop}
      reported_cancelled:
        type: boolean
        description: A realtime feed has cancelled it. Its passengers are notified, and not yet refunded.
      skipped_stops: {type: integer, description: How many stops a realtime feed skips.}
      status: {type: string, enum: [runs, shortened, cancelled]}
      phase:
        type: string
        enum: [scheduled, under_way, finished]
        description: By the schedule and the announced delays.
      delay_minutes: {type: integer, minimum: 0, description: The longest delay at any stop that is served.}
      early_minutes: {type: integer, minimum: 1, description: "The most that it is early, if it is late nowhere."}
      sales_closed: {type: boolean}
      seats: {type: integer, minimum: 0, description: Seats and berths of all classes; 0 if it is cancelled.}
      sold: {type: integer, minimum: 0, description: Tickets that are paid and not given back.}
      held: {type: integer, minimum: 0, description: Tickets of unpaid orders.}
      peak:
        type: integer
        minimum: 0
        description: The most sold tickets on one segment. Standing tickets count; lap tickets do not.
      peak_permille: {type: integer, minimum: 0, description: "`peak` in thousandths of `seats`."}
      load_permille: {type: integer, minimum: 0, description: "The mean over all segments that run, likewise."}
      waiting_orders: {type: integer, minimum: 0, description: Paid orders on the waitlist.}
      waiting_passengers: {type: integer, minimum: 0}
    description: A departure with its state and load. `origin` and `terminus` are the ends of the part that runs. `stop` is the call at the
      station searched for, or else the origin.

  DepartureBoard:
    type: object
    required: [date, total, up_to_date, departures]
    properties:
      date: {type: string, format: date, description: The first day shown.}
      total: {type: integer, minimum: 0, description: Departures on all pages.}
      up_to_date:
        type: boolean
        description: False while the reporting store is behind the journal, so that the latest sales may be missing.
      departures: {type: array, items: {$ref: BoardDeparture}}
      next_cursor: {type: string, description: Absent on the last page.}

  ChartTicket:
    type: object
    required: [from, to, order_id, reference, booking_reference, ticket_id, status, place, passenger_type, channel, test, lost, coach, seat, class]
    properties:
      from: {type: integer, minimum: 0, description: Index into `stops`.}
      to: {type: integer, minimum: 0, description: Index into `stops`.}
      order_id: {type: string}
      reference: {type: string, description: The order's short reference.}
      booking_reference: {type: string, description: The reference on the ticket.}
      ticket_id: {type: string}
      status: {type: string, enum: [held, sold, checked_in]}
      place: {type: string, enum: [seat, standing, lap, none]}
      passenger_type: {$ref: PassengerType}
      passenger_type_name: {$ref: ProductName, description: If the operator has defined the type.}
      product: {$ref: ProductName, description: The fare. Absent for the standard fare and with a pass.}
      extras: {type: array, items: {$ref: TicketExtra}, description: "One for each unit, if there are any."}
      discounts: {type: array, items: {$ref: TicketDiscount}, description: If there are any.}
      pass: {$ref: TicketPass, description: The pass that pays the fare.}
      channel: {type: string, enum: [web, counter, agency]}
      test: {type: boolean, description: Paid through the sandbox.}
      lost: {type: boolean, description: The departure no longer carries it. It is about to be moved or refunded.}
      kept: {type: boolean, const: true, description: "Present if it is `lost`, but stays until its buyer chooses a new route or a refund."}
      coach: {type: string, description: Empty without a seat.}
      seat: {type: string}
      class: {type: string, description: Class code.}
      no_show: {type: boolean, const: true, description: "Present if the driver marked it as a no-show, and it is not checked in."}

  DepartureChart:
    type: object
    required: [departure, up_to_date, operable, settled, formation, stops, classes, tickets, blocks, waitlist]
    properties:
      departure: {$ref: BoardDeparture}
      up_to_date:
        type: boolean
        description: False while the reporting store is behind the journal, so that the latest sales may be missing.
      operable:
        type: boolean
        description: "Delays, blocks and other changes are accepted: it is in the timetable, and neither cancelled nor over."
      settled: {type: boolean, description: "No ticket is `lost`, apart from those that are `kept`."}
      formation: {type: string, description: Empty if it is not known any more.}
      stops: {type: array, items: {$ref: BoardStop}}
      classes:
        type: array
        items:
          type: object
          required: [seats, sold, class, class_name, class_name_en]
          properties:
            seats: {type: integer, minimum: 0}
            sold: {type: array, items: {type: integer, minimum: 0}, description: Sold tickets on each segment.}
            class: {type: string}
            class_name: {type: string}
            class_name_en: {type: string}
      coaches:
        type: array
        items:
          type: object
          required: [coach, seats]
          properties:
            coach: {type: string}
            seats:
              type: array
              items:
                type: object
                required: [position, seat, class]
                properties:
                  position: {type: string, enum: [window, middle, aisle, lower_berth, middle_berth, upper_berth, other]}
                  seat: {type: string}
                  class: {type: string}
        description: Absent if the catalog no longer has the seats with which the departure was sold.
      tickets:
        type: array
        items: {$ref: ChartTicket}
        description: Held or sold, by coach and seat; then those without a seat.
      blocks:
        type: array
        items:
          type: object
          required: [from, to, coach, seat]
          properties:
            from: {type: integer, minimum: 0, description: Index into `stops`.}
            to: {type: integer, minimum: 0, description: Index into `stops`.}
            coach: {type: string}
            seat: {type: string}
      waitlist:
        type: array
        items:
          type: object
          required: [from, to, order_id, reference, class, passengers, accepts_standing, paid_at, closes_at]
          properties:
            from: {type: integer, minimum: 0, description: Index into `stops`.}
            to: {type: integer, minimum: 0, description: Index into `stops`.}
            order_id: {type: string}
            reference: {type: string, description: The order's short reference.}
            class: {type: string}
            passengers: {type: integer, minimum: 0}
            accepts_standing: {type: boolean}
            paid_at: {type: string, format: date-time}
            closes_at: {type: string, format: date-time, description: The waitlist deadline.}
        description: One entry for each choice of a waiting order, first paid first.
      quota:
        type: object
        required: [name, bid_prices, protections]
        properties:
          bid_prices: {type: boolean}
          name: {type: string}
          protections:
            type: array
            items:
              type: object
              x-name: ChartProtection
              required: [from, to, segments_min, boards_at, channels, seats, releases]
              properties:
                from: {type: integer, minimum: 0, description: Index into `stops`.}
                to: {type: integer, minimum: 0, description: Index into `stops`.}
                segments_min:
                  type: integer
                  minimum: 0
                  description: Only journeys of at least so many segments may have these seats.
                boards_at:
                  type: array
                  items: {type: integer, minimum: 0}
                  description: "Only passengers who board at these stops; empty: any."
                channels: {type: array, items: {type: string}, description: "Only these sales channels; empty: any."}
                seats:
                  type: array
                  items:
                    type: object
                    required: [planned, now, class]
                    properties:
                      planned: {type: integer, minimum: 0}
                      now: {type: integer, minimum: 0, description: What is left after the releases so far.}
                      class: {type: string}
                releases:
                  type: array
                  items:
                    type: object
                    required: [minutes_before, left_permille]
                    properties:
                      minutes_before: {type: integer}
                      left_permille: {type: integer, minimum: 0}
        description: The quota plan in force. Absent if none applies, or the departure is cancelled or finished.

  DepartureImpact:
    type: object
    required: [passengers, orders, tickets, without_place, waiting_orders, without_extra_seat]
    properties:
      passengers: {type: integer, minimum: 0}
      orders: {type: integer, minimum: 0}
      tickets: {type: integer, minimum: 0, description: Held or sold tickets that would lose their train or their seat.}
      without_place: {type: integer, minimum: 0, description: Those that would be moved to another departure or refunded.}
      waiting_orders: {type: integer, minimum: 0, description: Orders that wait for something that would no longer run.}
      without_extra_seat: {type: integer, minimum: 0, description: "Passengers with an extra, such as a wheelchair place, who would lose its seat or do not have one."}

  DeparturePassengers:
    type: object
    required: [up_to_date, passengers]
    properties:
      up_to_date:
        type: boolean
        description: False while the reporting store is behind the journal, so that the latest sales may be missing.
      passengers:
        type: array
        items:
          type: object
          required: [ticket_id, name, document_number]
          properties:
            ticket_id: {type: string}
            name: {type: string}
            document_number: {type: string, description: Masked.}
        description: Erased passengers are left out.
