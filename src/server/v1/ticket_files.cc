#include <string>
#include <utility>

#include <fmt/format.h>

#include "retail/documents/calendar_file.h"
#include "retail/documents/ticket_pdf.h"
#include "server/common/answers.h"
#include "server/v1/document_routes.h"
#include "server/v1/order_answer.h"

namespace chepiao::api::v1 {
namespace {

struct wanted_file {
  wanted_order of;
  paper_language language{};
  barcode_form format{};
};

result<wanted_file> read_wanted_file(identity const& people, http::request const& request) {
  auto const of = TRY(order_named_in(people, request));
  auto const language = request.query_value("lang").value_or("zh");
  if (language != "zh" && language != "en") {
    return refuse(refusal_code::invalid_field, "lang");
  }
  return wanted_file{.of = of,
                     .language = language == "zh" ? paper_language::zh : paper_language::en,
                     .format = TRY(barcode_form_in(request))};
}

// An order without a ticket that can be used has nothing to print.
outcome file_of(get_order_file const& with, order_view const& order, wanted_file const& wanted) {
  auto const language = wanted.language;
  auto const printed = with.papers.printed(order, language, wanted.format);
  if (printed.tickets.empty()) {
    return refuse(refusal_code::unknown_ticket);
  }
  auto const pdf = with.made == get_order_file::form::pdf;
  auto out =
      private_json(200, pdf ? pdf_of(printed, language)
                            : calendar_of(printed, with.time.now(), language));
  out.content_type = pdf ? "application/pdf" : "text/calendar; charset=utf-8";
  out.headers.emplace_back("Content-Disposition",
                           fmt::format("attachment; filename=\"{}.{}\"",
                                       printed.number.substr(0, 8), pdf ? "pdf" : "ics"));
  return out;
}

}  // namespace

void get_order_file::operator()(http::request const& request, reply_to reply) const {
  auto const wanted = read_wanted_file(people, request);
  if (!wanted) {
    return reply->respond(refused(wanted.error()));
  }
  answer_from_order(sales, past, wanted->of.order, wanted->of.account, std::move(reply),
                    [with = *this, wanted = *wanted](order_view const& order) {
                      return answer_of(file_of(with, order, wanted));
                    });
}

}  // namespace chepiao::api::v1
