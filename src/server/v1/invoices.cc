#include <algorithm>
#include <future>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "identity/accounts/invoice_book.h"
#include "platform/text/json_text.h"
#include "retail/documents/invoice_pdf.h"
#include "retail/documents/invoice_ubl.h"
#include "server/common/answers.h"
#include "server/v1/document_routes.h"
#include "server/v1/invoice_buyer.h"
#include "server/v1/invoice_maker.h"
#include "server/v1/order_answer.h"

namespace chepiao::api::v1 {
namespace {

using invoices = std::vector<paper_invoice>;

invoices read_kept(std::vector<kept_invoice> const& kept) {
  auto out = invoices{};
  for (auto const& each : kept) {
    out.push_back(invoice_in(std::as_bytes(std::span{each.content})));
    out.back().number = each.number;
  }
  return out;
}

std::string content_of(paper_invoice const& i) {
  auto out = std::string{};
  for (auto const b : to_bytes(i)) {
    out += static_cast<char>(b);
  }
  return out;
}

// Waits for the disk: on a thread that may.
result<std::vector<kept_invoice>> keep(invoice_book& book, invoice_book::entry entry) {
  auto done = std::promise<result<std::vector<kept_invoice>>>{};
  book.keep(std::move(entry), [&](auto kept) { done.set_value(std::move(kept)); });
  return done.get_future().get();
}

// All of the order, after what is missing was written. Without a buyer only what there is already
// is put right. Refusals: unknown_ticket where there is nothing to invoice or no invoice, those of
// identity's writes.
result<invoices> settled(order_invoices const& with,
                         order_view const& order,
                         std::optional<invoice_party> const& buyer) {
  auto const date = to_text(with.schedule.today(with.time.now()));
  auto const is_sold = order.status == order_status::ticketed ||
                       order.status == order_status::refunded ||
                       order.status == order_status::changed;
  auto kept = with.people.invoices().of(order.order);
  auto const lines = is_sold ? lines_of(order) : std::vector<invoice_line>{};
  if (kept.empty() && (!buyer || lines.empty())) return refuse(refusal_code::unknown_ticket);
  auto const missing = invoice_maker{with.terms, read_kept(kept), date}.next(
      to_text(order.order), order.money, lines, buyer);
  if (!missing.empty()) {
    auto entry = invoice_book::entry{.order = order.order,
                                     .account = order.account,
                                     .year = std::stoi(date),
                                     .known = kept.size(),
                                     .contents = {}};
    std::ranges::transform(missing, std::back_inserter(entry.contents), content_of);
    kept = TRY(keep(with.people.invoices(), std::move(entry)));
  }
  return read_kept(kept);
}

void append(std::string& out, paper_invoice const& i) {
  auto const is_invoice = i.what == paper_invoice::kind::invoice;
  out += "{\"number\":";
  append_quoted(out, i.number);
  out += is_invoice ? R"(,"kind":"invoice","date":)" : R"(,"kind":"credit_note","date":)";
  append_quoted(out, i.date);
  out += ",\"corrects\":";
  if (i.corrects.empty()) {
    out += "null";
  } else {
    append_quoted(out, i.corrects);
  }
  out += ",\"buyer\":";
  append_quoted(out, i.buyer.name);
  out += ",\"tax_number\":";
  append_quoted(out, i.buyer.tax_number);
  out += ",\"total\":";
  append_money(out, i.gross(), i.money);
  out += ",\"tax\":";
  append_money(out, i.gross() - i.net(), i.money);
  out += '}';
}

http::response listed(invoices const& all) {
  auto out = std::string{"{\"invoices\":["};
  for (auto const& each : all) {
    out += out.back() == '[' ? "" : ",";
    append(out, each);
  }
  return private_json(200, out + "]}");
}

http::response file(std::string body, std::string_view type, std::string const& name) {
  auto out = private_json(200, std::move(body));
  out.content_type = type;
  out.headers.emplace_back("Content-Disposition", fmt::format("attachment; filename=\"{}\"", name));
  return out;
}

// Without a number the last invoice.
outcome data_of(invoices const& all, std::string_view number) {
  auto const found = std::find_if(all.rbegin(), all.rend(), [&](paper_invoice const& i) {
    return number.empty() ? i.what == paper_invoice::kind::invoice : i.number == number;
  });
  if (found == all.rend()) return refuse(refusal_code::not_found, "number");
  return file(ubl_of(*found), "application/xml", found->number + ".xml");
}

}  // namespace

void order_invoices::operator()(http::request const& request, reply_to reply) const {
  auto const of = order_named_in(people, request);
  if (!of) {
    return reply->respond(refused(of.error()));
  }
  auto buyer = std::optional<invoice_party>{};
  if (shown == form::made_out) {
    auto read = read_invoice_buyer(request);
    if (!read) {
      return reply->respond(refused(read.error()));
    }
    buyer = *std::move(read);
  }
  answer_from_order(
      sales, past, of->order, of->account, std::move(reply),
      [with = *this, buyer = std::move(buyer),
       number = std::string{request.query_value("number").value_or("")}](order_view const& order) {
        auto const all = settled(with, order, buyer);
        if (!all) {
          return refused(all.error());
        }
        switch (with.shown) {
          case form::pdf:
            return file(pdf_of(*all), "application/pdf", all->front().number + ".pdf");
          case form::data:
            return answer_of(data_of(*all, number));
          case form::made_out:
          case form::list:
            return listed(*all);
        }
        std::unreachable();
      });
}

}  // namespace chepiao::api::v1
