#include "sales/booking/state/book.h"
#include "sales/booking/state/packed_row.h"

namespace chepiao {
namespace {

void put(byte_writer& out, order_row const& o) {
  out.put_bytes(
      row_packer<kOrderBytes>{}
          .put(o.id.high)
          .put(o.id.low)
          .put(o.created_at().time_since_epoch().count())
          .put(o.expires_at().time_since_epoch().count())
          .put(o.account)
          .put(o.first_ticket)
          .put(o.tickets)
          .put(static_cast<std::uint8_t>(o.money))
          .put(order_status{o.status})
          .put(static_cast<std::uint8_t>(std::to_underlying(o.method) |
                                         (o.is_provider_test ? order_row::kSavedTestBit : 0U) |
                                         (o.is_opening ? order_row::kSavedOpeningBit : 0U)))
          .bytes());
}

void put(byte_writer& out, ticket_row const& t) {
  out.put_bytes(row_packer<kTicketBytes>{}
                    .put(t.passenger)
                    .put(t.document)
                    .put(count(t.price()))
                    .put(t.departure)
                    .put(t.printed())
                    .put(t.from)
                    .put(t.to)
                    .put(t.seat)
                    .put(t.place_class)
                    .put(t.type)
                    .put(t.leg)
                    .put(static_cast<std::uint8_t>(std::to_underlying(t.place) |
                                                   (t.borrows_place ? kSavedBorrowsBit : 0U)))
                    .put(static_cast<std::uint8_t>(t.boards_after | (t.checked_in ? 0x80U : 0U)))
                    .put(count(t.public_price()))
                    .put(t.rules())
                    .put(t.marks())
                    .bytes());
}

void put(byte_writer& out, departure_row const& d) {
  out.put(d.stops);
  if (d.stops == 0) {
    return;
  }
  out.put(d.id.service);
  out.put(d.id.day.days);
  out.put(d.layout);
  out.put(d.closes_at.time_since_epoch().count());
  out.put(d.runs_from);
  out.put(d.runs_to);
  out.put(static_cast<std::uint8_t>(d.stock ? 1 : 0));
  out.put_text(d.stock ? d.stock->formation() : std::string{});
  auto const classes = d.stock ? d.stock->classes() : 0;
  out.put(static_cast<std::uint16_t>(classes));
  for (auto i = std::size_t{0}; i < classes; ++i) {
    out.put(d.stock->class_at(i));
    out.put(d.stock->seats_in(i));
    out.put(d.stock->standing_cap(i));
  }
}

byte_producer producer_of_accounts(chunked<account_row>::frozen accounts) {
  auto const slots = accounts.size();
  return rows_in_pieces(slots, [accounts = std::move(accounts)](byte_writer& out, std::size_t first,
                                                                std::size_t last) {
    auto rows = chunked<account_row>::frozen::cursor{accounts};
    for (auto slot = first; slot < last; ++slot) {
      auto const& a = rows[slot];
      out.put_bytes(row_packer<kAccountBytes>{}.put(a.id).put(a.orders).bytes());
    }
  });
}

byte_producer producer_of_orders(chunked<order_row>::frozen orders, ticket_store::frozen tickets) {
  auto const slots = orders.size();
  return rows_in_pieces(slots, [orders = std::move(orders), tickets = std::move(tickets)](
                                   byte_writer& out, std::size_t first, std::size_t last) {
    auto order_rows = chunked<order_row>::frozen::cursor{orders};
    auto ticket_rows = ticket_store::cursor{tickets};
    for (auto slot = first; slot < last; ++slot) {
      auto const& o = order_rows[slot];
      put(out, o);
      for (auto i = std::size_t{0}; i < o.tickets; ++i) {
        put(out, ticket_rows[o.first_ticket + i]);
      }
    }
  });
}

}  // namespace

// Only what cannot be worked out again: stock, deadlines and limits follow from orders and
// refunds. Which slots are free is kept too: it decides which are used next.
void book::save(deferred_bytes& image) const {
  auto& out = image.writer();
  printed_.save(out);
  out.put(static_cast<std::uint32_t>(currencies_.size()));
  for (auto const& money : currencies_) {
    out.put(money.code[0]);
    out.put(money.code[1]);
    out.put(money.code[2]);
  }
  out.put(static_cast<std::uint32_t>(departures_.slots()));
  for (auto slot = std::size_t{0}; slot < departures_.slots(); ++slot) {
    put(out, departures_[slot]);
  }
  departures_.save_free(out);
  out.put(static_cast<std::uint32_t>(accounts_.slots()));
  image.defer(producer_of_accounts(accounts_.freeze()));
  accounts_.save_free(out);
  tickets_.save(out);
  out.put(static_cast<std::uint32_t>(refunds_.size()));
  for (auto const& [slot, refunds] : refunds_) {
    out.put(slot);
    out.put(static_cast<std::uint8_t>(refunds.size()));
    for (auto const& one : refunds) {
      put_mask(out, one.tickets, width());
      out.put(count(one.amount));
      out.put(static_cast<std::uint8_t>(one.changed ? 1 : 0));
    }
  }
  out.put(static_cast<std::uint32_t>(orders_.slots()));
  image.defer(producer_of_orders(orders_.freeze(), tickets_.freeze()));
  orders_.save_free(out);
  waiting_.save(out);
  exchanges_.save(out, width());
  conduct_.save(out);
  disruptions_.save(out);
  out.put(over_since_.time_since_epoch().count());
  ledger_.save(out);
}

}  // namespace chepiao
