schemas:
  Money:
    type: object
    required: [amount, currency]
    properties:
      amount: {type: integer, format: int64, description: "Whole minor units of the currency (fen, cents)."}
      currency: {type: string, description: ISO 4217 code., minLength: 3, maxLength: 3, examples: [CNY]}
      exponent:
        type: integer
        description: "The number of decimals in `amount`, from ISO 4217: 0 for ISK, 3 for KWD. Absent when it is 2."
        minimum: 0
        maximum: 4

  StationRef:
    type: object
    required: [code, name, name_en]
    properties:
      code: {type: string, description: Unique station code., examples: [BJP]}
      name: {type: string, description: Name as printed., examples: [北京]}
      name_en:
        type: string
        description: English name. Where the timetable has none, one derived from the pinyin, or else `name`.
        examples: [Beijing]
      address: {type: string, description: "In searches, departures and orders, if it has one."}
      directions: {type: string, description: How to find it. Likewise.}

  ServiceTitle:
    type: string
    description: What to show passengers in place of `service`, where that was made of a feed's trip id. It is the name of the line.

  Line:
    type: object
    description: Absent if the service has none.
    required: [id, name]
    properties:
      id: {type: string, description: It stays when the line gets another name or route id.}
      name: {type: string}

  Carrier:
    type: object
    description: The company that runs the service. Absent if the timetable names none.
    required: [id, name]
    properties:
      id: {type: string, description: It stays when the carrier gets another name or agency id.}
      name: {type: string}
      url: {type: string}

  PlaceMatch:
    type: object
    description: A station, or all stations of a city.
    required: [code, name, name_en, kind]
    properties:
      code:
        type: string
        description: "What to send as `from` or `to` for this place: a station's code, or else the name."
        examples: [VNP]
      name: {type: string, examples: [北京南]}
      name_en: {type: string, examples: [Beijing South]}
      kind: {type: string, enum: [station, city]}
      near: {type: string, description: "Of a station that has a namesake elsewhere: the nearest one with another name."}
      near_en: {type: string}

  DocumentType:
    type: string
    enum: [resident_id, passport, hk_macau_permit, taiwan_permit, foreigner_residence, national_id]

  PassengerType:
    type: string
    x-max-bytes: 64
    description: "`adult`, `child`, `student`, `disabled`, or the code of one of the operator's own types. The settings list those on sale."
    anyOf: [{type: string, enum: [adult, child, student, disabled]}, {type: string, pattern: "^[a-z0-9_-]{1,32}$"}]

  OrderStatus:
    type: string
    enum: [INIT, RESERVED, PAID, TICKETED, CANCELLED, EXPIRED, REFUNDED, CHANGED]

  TicketStatus:
    type: string
    enum: [RESERVED, PAID, TICKETED, CANCELLED, EXPIRED, REFUNDED, CHANGED]

  Passenger:
    type: object
    required: [name, document_type, document_number, type]
    properties:
      name: {type: string, description: Name; empty when it was erased.}
      document_type: {oneOf: [{$ref: DocumentType}, {type: "null"}]}
      document_number:
        type: string
        description: With all but its ends masked; empty without a document, or when it was erased.
        examples: [1101***********02X]
      type: {$ref: PassengerType}

  Ticket:
    type: object
    required:
      [
        ticket_id,
        passenger,
        leg,
        departure_id,
        service,
        from,
        to,
        departs_at,
        arrives_at,
        class,
        class_name,
        class_name_en,
        coach,
        seat,
        place,
        price,
        status,
        expected_departs_at,
        expected_arrives_at
      ]
    properties:
      test:
        type: boolean
        const: true
        description: "Present on a test ticket: one that was paid through the sandbox, or changed from such a ticket."
      ticket_id: {type: string, description: "`<order>-<n>`, n from 1."}
      passenger: {$ref: Passenger}
      leg: {type: integer, description: "Which leg of the order, from 1.", minimum: 1}
      departure_id: {type: string, description: "The departure's present id; of a ticket that is gone, its last."}
      service: {type: string, description: Train number as sold.}
      mode: {$ref: TransportMode}
      title: {$ref: ServiceTitle}
      line: {$ref: Line}
      carrier: {$ref: Carrier}
      from: {$ref: StationRef}
      to: {$ref: StationRef}
      departs_at:
        type: [string, "null"]
        format: date-time
        description: As sold. Null only for a ticket of release 0.1.0 whose service had left the timetable before the upgrade.
      arrives_at: {type: [string, "null"], format: date-time, description: Likewise.}
      class: {type: string, description: Class code.}
      class_name: {type: string, description: Name in Chinese.}
      class_name_en: {type: string, description: Name in English.}
      coach: {type: string, description: Coach number.}
      seat: {type: string, description: Seat label.}
      place:
        type: string
        enum: [seat, standing, lap, none]
        description: "What it gives a right to. Coach and seat are empty unless it is a seat (or berth). `none`: other coaches are run, without a
          place for it; it is about to be moved or refunded."
      price: {$ref: Money}
      status: {$ref: TicketStatus}
      checked_in:
        type: boolean
        const: true
        description: Present if the ticket has been checked in; only when the order is read.
      expected_departs_at:
        type: [string, "null"]
        format: date-time
        description: "When the train leaves: the present schedule plus any delay. Null like `departs_at`."
      expected_arrives_at: {type: [string, "null"], format: date-time, description: "When it arrives, likewise."}
      schedule_change:
        $ref: ScheduledLeg
        description: The train and scheduled times now. Present if they are not those that were sold.
      passenger_type_name: {$ref: ProductName, description: "The names of the passenger's type, if the operator has defined it."}
      product: {$ref: ProductName, description: The fare. Absent for the standard fare and with a pass.}
      extras: {type: array, items: {$ref: TicketExtra}, description: "One for each unit, if there are any. `price` includes them."}
      discounts: {type: array, items: {$ref: TicketDiscount}, description: "If there are any. `price` is after them."}
      pass: {$ref: TicketPass, description: The pass that pays the fare.}
      non_refundable: {$ref: Money, description: "What a refund keeps at least, because an earlier fare of this ticket would not have given it back."}

  Order:
    x-rendered: true
    type: object
    required:
      [order_id, status, created_at, hold_expires_at, total, due, refunded, replaces, tickets, waits_for, legs, reference, booking_id, booking_reference]
    properties:
      order_id: {type: string, description: 32 hex digits., pattern: "^[0-9a-f]{32}$"}
      status: {$ref: OrderStatus}
      created_at: {type: string, description: When the seats were held., format: date-time}
      hold_expires_at:
        type: [string, "null"]
        format: date-time
        description: When the seats, or the place in the waitlist, are lost unless paid; null unless RESERVED or INIT.
      total: {$ref: Money}
      due:
        description: What is still to be paid; null unless RESERVED or INIT. Of a change only what it costs beyond the old tickets.
        oneOf: [{$ref: Money}, {type: "null"}]
      refunded: {$ref: Money}
      replaces:
        type: [object, "null"]
        description: "Of a change: the tickets that this order was given for. Until it is paid they are as good as before."
        required: [order_id, ticket_ids, fee, reference]
        properties:
          order_id: {type: string, pattern: "^[0-9a-f]{32}$"}
          ticket_ids:
            type: array
            items: {type: string}
            minItems: 1
            description: They may also be of other orders of the booking, or tickets that a disruption had refunded.
          fee: {$ref: Money}
          reference: {$ref: OrderReference}
          extras_only: {type: boolean, const: true, description: "Present if only the extras change: the trains and seats stay."}
      tickets: {type: array, items: {$ref: Ticket}, description: "None for a card, and while it waits for seats or waited in vain."}
      waits_for: {oneOf: [{$ref: Waiting}, {type: "null"}]}
      legs:
        type: array
        items: {$ref: OrderLeg}
        description: The trains of the tickets, in order of travel. Empty without tickets.
      reference: {$ref: OrderReference}
      booking_id: {type: string, description: The id of the booking's first order., pattern: "^[0-9a-f]{32}$"}
      booking_reference: {$ref: OrderReference, description: The reference of that order. Show this one to passengers.}
      channel: {$ref: OrderChannel, description: Only in the staff's order list and search.}
      customer:
        description: Only in the staff's order list and search. Null if the account was erased.
        oneOf: [{$ref: OrderCustomer}, {type: "null"}]
      promo_code: {type: string, description: The promo code that was used; absent without one.}
      discount:
        $ref: Money
        description: What the promo code took off. `total` and the tickets' prices are after the discount.
      card: {$ref: OrderCard, description: "The pass or gift card that the order buys. Then it has no tickets, and is TICKETED once paid."}
      paid_by_voucher: {$ref: Money, description: "What vouchers have paid, if any. It is no longer `due`, and goes back to them if the order ends unpaid."}
      refunded_as_credit: {$ref: Money, description: "The part of `refunded` that went to a voucher, if any. `/orders/{id}/voucher` has its code."}

  WaitingWish:
    type: object
    required:
      [
        departure_id,
        service,
        from,
        to,
        departs_at,
        class,
        class_name,
        class_name_en,
        standing,
        price,
        ends_at,
        ahead,
        estimated_permille
      ]
    properties:
      departure_id: {type: string}
      service: {type: string}
      mode: {$ref: TransportMode}
      title: {$ref: ServiceTitle}
      line: {$ref: Line}
      carrier: {$ref: Carrier}
      from: {$ref: StationRef}
      to: {$ref: StationRef}
      departs_at: {type: [string, "null"], format: date-time}
      class: {type: string}
      class_name: {type: string}
      class_name_en: {type: string}
      standing: {type: boolean}
      price: {$ref: Money}
      ends_at: {type: string, format: date-time, description: No seat is given from then on.}
      ahead:
        type: [integer, "null"]
        minimum: 0
        description: Orders that come first for this departure and class; null where it does not wait, or was not asked for.
      estimated_permille:
        type: [integer, "null"]
        minimum: 0
        maximum: 1000
        description: An estimate of the chances, by the formula in docs/guide/waitlist.md; null like `ahead`.
      arrives_at: {type: string, format: date-time, description: Absent where `departs_at` is null.}

  Waiting:
    type: object
    required: [deposit, passengers, ends_at, added_trains, wishes]
    description: What an order waits for, or waited for.
    properties:
      deposit: {$ref: Money}
      passengers: {type: integer, minimum: 1, description: How many travel together.}
      ends_at: {type: string, format: date-time, description: When all of the deposit goes back.}
      added_trains:
        type: boolean
        description: Also accept trains that are added to the timetable later; they rank after the listed choices.
      wishes: {type: array, items: {$ref: WaitingWish}, minItems: 1}
      product: {$ref: ProductName, description: The fare. Absent for the standard fare.}

  Problem:
    type: object
    description: RFC 9457 problem details.
    required: [type, title, status, code, detail, detail_zh]
    properties:
      reason:
        type: string
        description: "With `payment_provider_failed`: `provider_unavailable`, `provider_refused`, `amount_too_small` or `amount_too_large`. Only the
          first is worth a retry. With `feed_unusable`: the importer's code. With `connection_invalid` and `connection_test_failed`: the cause,
          in the service's words."
      type: {type: string, description: URI reference of the kind of problem.}
      title: {type: string, description: Short text.}
      status: {type: integer, description: HTTP status.}
      code:
        type: string
        description: Stable code to program against.
        enum:
          [
            malformed_json,
            invalid_field,
            missing_idempotency_key,
            invalid_idempotency_key,
            idempotency_key_reused,
            unsupported_media_type,
            body_too_large,
            headers_too_large,
            bad_framing,
            request_timeout,
            method_not_allowed,
            not_found,
            unauthenticated,
            wrong_credentials,
            username_taken,
            unknown_account,
            weak_password,
            common_password,
            password_change_required,
            second_factor_setup_required,
            own_second_factor_missing,
            fresh_sign_in_required,
            too_many_attempts,
            rate_limited,
            challenge_required,
            challenge_failed,
            automated_request,
            waiting_room,
            admission_invalid,
            unknown_sale,
            not_allowed,
            own_order,
            second_factor_required,
            code_invalid,
            session_reused,
            unknown_session,
            unknown_sign_in,
            email_not_verified,
            email_unavailable,
            identity_provider_failed,
            unknown_role,
            unknown_client,
            journeys_ahead,
            unknown_station,
            ambiguous_station,
            unknown_departure,
            unknown_class,
            unknown_seat,
            not_served,
            past_date,
            departed,
            departure_cancelled,
            not_on_sale,
            not_on_sale_yet,
            no_fare,
            sold_out,
            seat_taken,
            seats_available,
            waitlist_closed,
            too_many_wishes,
            duplicate_wish,
            too_many_waiting,
            wish_not_met,
            not_admitted,
            overlapping_legs,
            too_many_passengers,
            duplicate_passenger,
            unpaid_order_exists,
            too_many_orders,
            too_many_cancellations,
            ticket_exists,
            journey_conflict,
            child_alone,
            age_does_not_fit,
            student_trips_used_up,
            unknown_order,
            unknown_ticket,
            hold_expired,
            not_payable,
            not_cancellable,
            already_cancelled,
            unknown_formation,
            same_formation,
            stop_not_reached,
            not_refundable,
            already_refunded,
            not_changeable,
            already_changed,
            change_too_late,
            destination_change_too_late,
            station_change_not_allowed,
            too_many_lap_children,
            change_pending,
            quote_outdated,
            quote_expired,
            quote_invalid,
            unsupported_payment_method,
            unknown_payment,
            payment_pending,
            payment_mismatch,
            notice_invalid,
            payment_provider_failed,
            insufficient_balance,
            unknown_payout,
            ticket_invalid,
            already_checked_in,
            other_departure,
            conflicting_headers,
            already_exists,
            check_in_closed,
            watched_station_unknown,
            watched_trains_removed,
            watched_trains_cancelled,
            watched_trains_left,
            watched_trains_not_running,
            watched_trains_late,
            watched_passengers_ticketed,
            unknown_job,
            job_running,
            unknown_message,
            address_not_allowed,
            overloaded,
            stopping,
            storage_full,
            too_many_streams,
            internal,
            unknown_version,
            catalog_invalid,
            version_damaged,
            import_unsafe,
            departure_exists,
            unknown_draft,
            unknown_entity,
            precondition_required,
            precondition_failed,
            entity_in_use,
            draft_conflict,
            draft_locked,
            draft_empty,
            draft_too_large,
            too_many_drafts,
            feed_unusable,
            catalog_conflict,
            catalog_outdated,
            sales_closed,
            account_disabled,
            own_account,
            last_administrator,
            more_privileged_account,
            account_has_role,
            name_not_correctable,
            email_not_correctable,
            email_guards_voucher,
            setup_link_invalid,
            setup_complete,
            invitation_invalid,
            invitation_expired,
            invitation_for_other_address,
            too_many_invitations,
            unknown_shift,
            shift_already_open,
            shift_closed,
            cash_not_up_to_date,
            not_counter_order,
            unknown_tender,
            not_own_sale,
            voucher_exceeds_fees,
            too_many_transfers,
            shift_not_closed,
            own_shift,
            count_unchanged,
            too_many_corrections,
            own_sale,
            reseller_suspended,
            paid_from_agency_funds,
            approval_required,
            approval_declined,
            approval_expired,
            approval_decided,
            already_requested,
            approval_used,
            approval_outdated,
            unknown_approval,
            own_request,
            requester_not_allowed,
            above_own_limit,
            too_many_approvals,
            ticket_compensated,
            already_compensated,
            import_running,
            file_unreadable,
            column_missing,
            too_many_rows,
            no_rows,
            row_malformed,
            value_missing,
            value_invalid,
            date_invalid,
            amount_invalid,
            row_repeated,
            total_row,
            station_not_found,
            departure_not_found,
            departure_ambiguous,
            seat_ambiguous,
            seat_named_twice,
            booking_rows_differ,
            pass_over,
            no_late_journey,
            compensation_not_offered,
            delay_too_short,
            delay_announced,
            delay_excused,
            compensation_too_small,
            claim_too_late,
            did_not_travel,
            tenders_mismatch,
            not_voidable,
            void_too_late,
            fee_not_returnable,
            credit_not_available,
            refund_not_collected,
            refund_exceeds_payment,
            payment_not_refundable,
            account_holds_value,
            tender_not_held,
            refund_due,
            unknown_note,
            too_many_notes,
            not_assigned,
            not_a_driver,
            driver_shift_required,
            on_board_sale_too_early,
            delay_report_too_early,
            driver_has_ticket,
            newer_check_in,
            no_valid_tickets,
            no_email_address,
            email_not_configured,
            too_many_resends,
            export_too_large,
            no_recipients,
            too_many_messages,
            report_range_invalid,
            report_not_ready,
            invalid_month,
            month_still_running,
            invalid_account_number,
            month_export_too_large,
            unknown_report_schedule,
            too_many_report_schedules,
            report_schedule_stopped,
            report_mail_unavailable,
            member_has_funds,
            member_has_tasks,
            reseller_has_sales,
            billing_accounts_full,
            billing_account_suspended,
            not_chargeable,
            booking_invoiced,
            invoiced_monthly,
            month_too_large,
            account_not_managed,
            task_ended,
            task_not_retryable,
            task_outcome_unknown,
            terminal_has_tasks,
            terminal_outdated,
            change_is_rail_only,
            invalid_top_up_amount,
            too_many_top_ups,
            no_leader,
            outcome_unknown,
            not_leader,
            connection_overridden,
            connection_invalid,
            connection_test_failed,
            secret_required,
            site_required,
            provider_in_use,
            public_demo,
            backup_folder_unwritable,
            server_replaced,
            data_files_lost,
            catching_up,
            node_unfit,
            sms_unavailable,
            phone_not_reachable,
            too_many_codes,
            sms_code_invalid,
            phone_taken,
            phone_signs_in,
            phone_not_linked,
            traveller_exists,
            name_change_closed,
            ask_seller,
            choose_passengers,
            guest_checkout_off,
            account_required,
            guest_link_invalid,
            guest_link_expired,
            document_required,
            unknown_promo_code,
            promo_code_not_valid_now,
            promo_code_used_up,
            promo_code_already_used,
            promo_code_not_applicable,
            promo_code_below_minimum,
            promo_code_needs_account,
            promo_code_exists,
            too_many_promo_codes,
            unknown_product,
            product_not_offered,
            product_sold_out,
            extra_sold_out,
            too_many_extras,
            extras_unchanged,
            extra_for_part_of_journey,
            seat_kept_for_extra,
            unknown_pass,
            pass_not_valid,
            pass_used_up,
            pass_has_reservations,
            pass_not_reserved,
            unknown_voucher,
            voucher_not_applicable,
            gift_card_used,
            too_many_tickets,
            voucher_blocked,
            pass_blocked,
            test_purchase,
            own_voucher,
            already_void,
            test_and_real_money,
            test_payment_not_allowed,
            fares_not_set,
            storage_failed,
            limit_reached,
            branch_funds_short,
            credit_needs_operator,
            pnr_not_yours,
            currency_mismatch,
            refund_under_way,
            refund_outcome_unknown,
            refund_held,
            wechat_authorization_invalid,
            shift_required,
            fare_in_review,
            deduction_too_large,
            connection_broken,
            return_before_outward,
            too_many_changes,
            ambiguous_reference,
            checkout_token_required
          ]
      detail: {type: string, description: "Text for people, in English."}
      detail_zh: {type: string, description: The same in Chinese.}
      field: {type: string, description: "The offending input, e.g. passengers[1].name."}
      suggestions:
        type: array
        maxItems: 5
        items: {$ref: PlaceMatch}
        description: "With `unknown_station` and `ambiguous_station` from a journey search or a new watch job: what may have been meant, the
          likeliest first."
      available: {$ref: Money, description: "With `insufficient_balance` of a reseller: its balance and unused credit."}
      missing: {$ref: Money, description: And what it lacks for this sale.}
      impact: {$ref: CatalogImpact}
      problems: {type: array, description: With `catalog_invalid`., items: {$ref: CatalogProblem}}
      remedy: {type: string, description: "With `feed_unusable`: what to do."}
      remedy_zh: {type: string}
      entity: {$ref: DraftEntityName}
      users:
        type: array
        items: {$ref: DraftEntityName}
        description: "With `entity_in_use`: the first 100 of `users_total`."
      users_total: {type: integer}
      conflicts: {type: array, items: {$ref: DraftEntityName}, description: With `draft_conflict`.}
      risks: {type: array, description: "Of an import, or a draft with a feed.", items: {$ref: ImportRisk}}

  TransportMode:
    type: string
    enum: [rail, bus, ferry]
    description: The kind of vehicle. Every leg has one, also after its service has left the timetable.

  LegStatus:
    type: string
    enum: [scheduled, delayed, cancelled]
    description: "How a leg runs on the day. `delayed`: it leaves or arrives late; an early leg is `scheduled`, with earlier expected times. `cancelled`: the train does not run, or not between these stations."

  ScheduledLeg:
    type: object
    description: One train from one station to another, with its scheduled times.
    required: [departure_id, service, from, to, departs_at, arrives_at]
    properties:
      departure_id: {type: string, description: The departure.}
      service: {type: string, description: Train number as shown.}
      mode: {$ref: TransportMode}
      title: {$ref: ServiceTitle}
      line: {$ref: Line}
      carrier: {$ref: Carrier}
      from: {$ref: StationRef}
      to: {$ref: StationRef}
      departs_at: {type: string, format: date-time, description: Scheduled departure.}
      arrives_at: {type: string, format: date-time, description: Scheduled arrival.}

  OrderLeg:
    type: object
    description: One train of an order. `service`, `from`, `to`, `departs_at` and `arrives_at` are what was sold, and never change.
    required: [leg, departure_id, service, from, to, departs_at, arrives_at, status, expected_departs_at, expected_arrives_at, fee_free]
    properties:
      leg: {type: integer, minimum: 1, description: As in the tickets.}
      departure_id: {type: string, description: The departure's present id.}
      service: {type: string, description: Train number as sold.}
      mode: {$ref: TransportMode}
      title: {$ref: ServiceTitle}
      line: {$ref: Line}
      carrier: {$ref: Carrier}
      from: {$ref: StationRef}
      to: {$ref: StationRef}
      departs_at:
        type: [string, "null"]
        format: date-time
        description: As sold. Null only for a ticket of release 0.1.0 whose service had left the timetable before the upgrade.
      arrives_at: {type: [string, "null"], format: date-time, description: Likewise.}
      status: {$ref: LegStatus}
      expected_departs_at:
        type: [string, "null"]
        format: date-time
        description: "When the train leaves: the present schedule plus any delay. Null like `departs_at`."
      expected_arrives_at: {type: [string, "null"], format: date-time, description: "When it arrives, likewise."}
      departure_platform: {type: string, description: Present if it is known.}
      arrival_platform: {type: string, description: Likewise.}
      schedule_change:
        $ref: ScheduledLeg
        description: The train and scheduled times now. Present if they are not those that were sold.
      fee_free: {type: boolean, description: Its tickets can be refunded or changed without a fee.}
      alternative:
        $ref: ScheduledLeg
        description: "A train that is offered because this one will be missed. No seats are held: change the tickets to take it."

  CatalogImpactCounts:
    type: object
    description: One ticket can count in several ways.
    required: [tickets, retimed, fee_free, reseated, lost, waiting, waiting_lost]
    additionalProperties: false
    properties:
      tickets: {type: integer, description: "Held or sold, whether affected or not."}
      retimed: {type: integer, description: With another time or train number.}
      fee_free: {type: integer, description: Retimed enough for a free refund or change.}
      reseated: {type: integer, description: With another seat.}
      lost: {type: integer, description: "Without a train, stop or seat: to be moved or refunded."}
      waiting: {type: integer, description: Waitlist requests.}
      waiting_lost: {type: integer, description: Waitlist requests that can no longer be served on the departure.}

  CatalogDepartureImpact:
    type: object
    required: [departure_id, train, date, fate, conflict, stops_added, stops_removed, largest_shift_seconds, coaches_changed, counts]
    additionalProperties: false
    properties:
      departure_id: {type: string}
      train: {type: string, description: "Its numbers as they were sold: `D48/D49`."}
      date: {type: string, format: date}
      fate: {type: string, enum: [runs, service_removed, day_removed]}
      conflict: {type: boolean, description: Tickets or waitlist requests lose their place.}
      stops_added: {type: array, description: Station names., items: {type: string}}
      stops_removed: {type: array, description: Station names., items: {type: string}}
      largest_shift_seconds: {type: integer, description: At a stop that stays; negative is earlier.}
      coaches_changed: {type: boolean}
      counts: {$ref: CatalogImpactCounts}
      new_train: {type: string, description: "Its new numbers, if they differ."}
      new_departure_id: {type: string, description: If another service runs the train that day.}

  CatalogImpact:
    x-unchecked: [properties]
    type: object
    description: What a catalog version does to departures that have tickets or a waitlist.
    required: [departures, conflicts, totals, listed]
    additionalProperties: false
    properties:
      departures: {type: integer, description: Departures on which passengers see a difference.}
      conflicts: {type: integer, description: Those on which tickets or waitlist requests lose their place.}
      totals: {$ref: CatalogImpactCounts}
      listed:
        type: array
        description: "At most 10,000: conflicts first, then by day and train."
        items: {$ref: CatalogDepartureImpact}

  CatalogProblem:
    type: object
    description: A reason why a catalog cannot be activated.
    required: [part, field, code, message]
    additionalProperties: false
    properties:
      part: {type: string, description: "`timetable`, `rules`, or the name of a text such as `quotas`."}
      field: {type: string, description: "A key, a line or an item of the part; empty for all of it."}
      code: {type: string, description: "Stable, such as `bad_quotas` or `rules_changed`."}
      message: {type: string}

  DraftCollection:
    type: string
    enum:
      [
        network,
        stations,
        transfer-times,
        sale-times,
        classes,
        coach-layouts,
        formations,
        formation-rules,
        calendars,
        services,
        departures,
        fare-settings,
        fares,
        rates,
        discounts,
        areas,
        area-fares,
        conditional-fares,
        bands,
        festivals,
        rule-sets,
        quotas,
        invoice-terms,
        selling-settings,
        fare-rules,
        passenger-types,
        products,
        product-order,
        order-discounts,
        carriers,
        lines,
        fare-periods,
        own-changes
      ]

  DraftEntityName:
    type: object
    required: [collection, key]
    properties:
      collection: {$ref: DraftCollection}
      key: {type: string}

  OrderReference:
    type: string
    description: A short name of the order that can be read out on the phone. It never changes. Two orders may share one, so use `order_id` as a key.
    pattern: ^[0-9A-HJKMNP-TV-Z]{8}$

  OrderChannel:
    type: string
    description: A change has the channel of the order that it replaces.
    enum: [web, counter, agency]

  OrderCustomer:
    type: object
    required: [customer_id, kind, username]
    properties:
      customer_id: {type: string}
      kind: {type: string, enum: [registered, guest, api_client]}
      username: {type: string}

  ImportRisk:
    type: object
    description: Changes of one kind that an import makes only if they are accepted. See docs/operations/changing-the-catalog.md.
    required: [kind, accepted, count, changes]
    additionalProperties: false
    properties:
      kind: {type: string, enum: [fares, days, capacity, stations, tickets]}
      accepted: {type: boolean}
      count: {type: integer}
      changes:
        type: array
        description: The first 20.
        items:
          type: object
          required: [detail, detail_zh]
          properties:
            detail: {type: string}
            detail_zh: {type: string}
