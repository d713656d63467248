#include <string>
#include <utility>
#include <vector>

#include "retail/order_notices/email_draft.h"

// Passes, gift cards and credit in emails. A voucher's code is never in a subject, which mail
// servers log and lock screens show.

namespace chepiao::booking_mail {
namespace {

void add_voucher_code(draft& d, voucher_id voucher) {
  if (!d.buyers.voucher_code) {
    d.add(d.say("兑换码请在订单页面查看。", "Its code is on your booking page."));
    return;
  }
  d.add(d.buyers.voucher_code(voucher), block_style::highlight);
  d.add(d.say("支付时输入兑换码，余额可下次使用。任何知道兑换码的人都能使用，请妥善保管。",
              "Enter this code when you pay. What is left stays on it. Anyone who knows the code "
              "can spend it, so keep it safe."));
}

std::vector<outbound::email_row> pass_rows(draft const& d, card_terms const& pass) {
  auto out = std::vector<outbound::email_row>{
      {d.say("持票人", "Holder"), d.passenger(pass.holder) + " · " +
                                      d.words().passenger(pass.holder_type, pass.holder_category)},
      {d.say("有效期", "Valid"), d.say("{}至{}", "{} to {}", local_date(pass.first_day, d.in),
                                       local_date(pass.last_day, d.in))}};
  for (auto& [label, value] : d.words().validity(pass, d.schedule)) {
    out.push_back({std::move(label), std::move(value)});
  }
  return out;
}

}  // namespace

headline card_headline(draft const& d, order_news const& news, card_terms const& card) {
  auto const kind =
      card.kind == product_kind::pass ? d.say("通票", "pass") : d.say("礼品卡", "gift card");
  auto const& name = d.words().name(card.name);
  if (news.is_refund()) {
    return {d.say("{}已退款", "Your {} has been refunded", kind),
            d.say("您的{}“{}”（订单 {}）已退款，不能再使用。",
                  "We have refunded your {} “{}” (booking {}), and it can no longer be used.", kind,
                  name, d.reference())};
  }
  return {d.say("您的{}：{}", "Your {}: {}", kind, name),
          news.is_copy
              ? d.say("以下是订单 {} 的当前状态。", "Here is booking {} as it stands now.",
                      d.reference())
              : d.say("感谢您使用{}，您的{}已购买成功，订单 {}。",
                      "Thank you for your purchase from {}. Your {} is ready, as booking {}.",
                      d.schedule.name, kind, d.reference())};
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
       .detail = is_valid ? "" : d.say("已退款，不能再使用", "Refunded: no longer valid"),
       .rows = is_pass ? pass_rows(d, terms)
                       : std::vector<outbound::email_row>{
                             {d.say("面值", "Value"), d.money(terms.price)}}});
  if (is_valid && is_pass && !has_account) {
    d.add(
        d.say("每次乘车前请凭通票到售票窗口预订座位，无需另付票款。"
              "此通票未关联账户，不能在线预订。上车时出示通票或车票的条码。",
              "Before each ride, show your pass at our ticket office to reserve a seat, at no "
              "fare. It cannot reserve online, because it was bought without an account. When you "
              "board, show the barcode of the pass or of the ticket."));
  } else if (is_valid && is_pass) {
    d.add(d.say("每次乘车前请凭通票预订座位，无需另付票款。上车时出示通票或车票的条码。",
                "Reserve a seat with your pass before each ride, at no fare. When you board, show "
                "the barcode of the pass or of the ticket."));
  } else if (is_valid) {
    add_voucher_code(d, order.vouchers.voucher);
  }
}

void add_credit(draft& d) {
  for (auto const& news : d.update.news) {
    if (news.credit != voucher_id{} && news.amount > minor_units{}) {
      d.add(d.say("退款 {} 已存入代金券，不会退回原支付方式。兑换码：",
                  "Your refund of {} is credit on a voucher, and is not paid out. Its code is:",
                  d.money(news.amount)));
      add_voucher_code(d, news.credit);
    }
  }
}

}  // namespace chepiao::booking_mail
