#include <utility>
#include <vector>

#include "platform/i18n/operator_translations.h"
#include "retail/order_notices/email_draft.h"

// Passes, gift cards and credit in emails. A voucher's code is never in a subject, which mail
// servers log and lock screens show.

namespace chepiao::booking_mail {
namespace {

std::vector<outbound::email_row> pass_rows(draft const& d, card_terms const& pass) {
  auto out = std::vector<outbound::email_row>{
      {d.say("ticket.pass.holder"),
       d.passenger(pass.holder) + " · " +
           d.words().passenger(pass.holder_type, pass.holder_category)},
      {d.say("ticket.pass.valid"),
       d.say("email.card.period", {{"first", local_date(pass.first_day, d.in)},
                                   {"last", local_date(pass.last_day, d.in)}})}};
  for (auto& [label, value] : d.words().validity(pass, d.schedule)) {
    out.push_back({std::move(label), std::move(value)});
  }
  return out;
}

}  // namespace

void add_voucher_code(draft& d, voucher_id voucher) {
  if (!d.buyers.voucher_code) {
    d.add(d.say("email.card.code_on_page"));
    return;
  }
  d.add(d.buyers.voucher_code(voucher), block_style::highlight);
  d.add(d.say("ticket.voucher.note"));
}

headline card_headline(draft const& d, order_news const& news, card_terms const& card) {
  auto const values = text_map{{"name", d.words().name(card.name)},
                               {"operator", translated(d.schedule.name, d.in)},
                               {"reference", d.reference()}};
  auto const say = [&](char const* of_pass, char const* of_gift_card) {
    return d.say(card.kind == product_kind::pass ? of_pass : of_gift_card, values);
  };
  if (news.is_refund() && news.amount == minor_units{}) {
    return {d.say("email.subject.pass_voided"), d.say("email.news.pass_voided", values)};
  }
  if (news.is_refund()) {
    return {say("email.subject.pass_refunded", "email.subject.gift_refunded"),
            say("email.card.pass_refunded", "email.card.gift_refunded")};
  }
  return {say("email.subject.pass", "email.subject.gift"),
          news.is_copy ? d.say("email.card.copy", values)
                       : say("email.card.pass_ready", "email.card.gift_ready")};
}

void add_card(draft& d, bool has_account) {
  auto const& order = d.update.first_order();
  auto const is_valid = order.status == order_status::ticketed;
  if (!order.card || (!is_valid && order.status != order_status::refunded)) {
    return;
  }
  auto const& terms = order.card->terms;
  auto const is_pass = terms.kind == product_kind::pass;
  d.content.blocks.push_back(
      {.style = block_style::card,
       .text = d.words().name(terms.name),
       .detail = is_valid                          ? ""
                 : order.returned == minor_units{} ? d.say("shop.order.status.CANCELLED")
                                                   : d.say("email.card.void"),
       .rows = is_pass ? pass_rows(d, terms)
                       : std::vector<outbound::email_row>{
                             {d.say("email.card.value"), d.money(terms.price)}}});
  if (is_valid && is_pass && d.update.products.boards_without_reservation(terms.name.code)) {
    d.add(d.say(has_account ? "email.card.may_reserve" : "email.card.may_reserve_at_counter"));
  } else if (is_valid && is_pass) {
    d.add(d.say(has_account ? "email.card.reserve" : "email.card.reserve_at_counter"));
  } else if (is_valid && !d.update.news.front().is_reversal) {
    add_voucher_code(d, order.vouchers.voucher);
  }
}

void add_credit(draft& d) {
  if (auto const& pass = d.update.pass_booking) {
    d.add(d.say("email.card.ride_on_pass",
                {{"reference", to_text(reference_of(pass->orders.front().order))}}));
  }
  for (auto const& news : d.update.news) {
    if (news.credit != voucher_id{} && news.amount > minor_units{}) {
      d.add(d.say(d.buyers.voucher_code ? "email.card.credit" : "email.card.credit_without_code",
                  {{"amount", d.money(news.amount)}}));
      add_voucher_code(d, news.credit);
    }
  }
}

}  // namespace chepiao::booking_mail
