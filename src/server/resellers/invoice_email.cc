#include "server/resellers/invoice_email.h"

#include <utility>
#include <vector>

#include "platform/i18n/local_format.h"
#include "platform/i18n/translator.h"
#include "retail/documents/invoice_pdf.h"
#include "retail/documents/invoice_ubl.h"

namespace chepiao::api::resellers {
namespace {

using outbound::block_style;

outbound::email_block payment_details(paper_invoice const& invoice,
                                      minor_units open,
                                      translator const& t) {
  auto const& [due, reference, to] = invoice.unpaid.value();
  auto out = outbound::email_block{.style = block_style::card,
                                   .text = t("invoice.bill") + " " + invoice.number};
  auto const add = [&](std::string label, std::string value) {
    if (!value.empty()) out.rows.push_back({std::move(label), std::move(value)});
  };
  add(t("invoice.payable"), local_money(open, invoice.money, invoice.in));
  add(t("invoice.due"), numeric_date(due, invoice.in));
  add(is_iban(to.iban) ? t("invoice.iban") : t("invoice.account"), printed_account(to.iban));
  add(t("invoice.bic"), to.bic);
  add(t("invoice.bank"), to.bank);
  add(t("invoice.payment_reference"), invoice.payment_reference());
  return out;
}

}  // namespace

outbound::letter invoice_email(paper_invoice const& invoice, minor_units open, std::string to) {
  auto const t = translator{invoice.in};
  auto const is_invoice = invoice.what == paper_invoice::kind::invoice;
  auto const values = text_map{{"number", invoice.number},
                               {"seller", invoice.seller.name},
                               {"buyer", invoice.buyer.name},
                               {"first", numeric_date(invoice.period.value().first, invoice.in)},
                               {"last", numeric_date(invoice.period.value().last, invoice.in)},
                               {"amount", local_money(invoice.gross(), invoice.money, invoice.in)}};
  auto content = outbound::email_content{
      .subject = is_invoice ? t("email.monthly.subject", values)
                            : t("email.monthly.credit_subject", values),
      .blocks = {{.text = t("email.greeting")},
                 {.text = is_invoice ? t("email.monthly.intro", values)
                                     : t("email.monthly.credit_intro", values)}}};
  if (is_invoice && open < invoice.gross()) {
    content.blocks.push_back({.text = t("email.monthly.set_off",
                                        {{"total", values.at("amount")},
                                         {"open", local_money(open, invoice.money, invoice.in)}})});
  }
  if (open > minor_units{}) {
    content.blocks.push_back(payment_details(invoice, open, t));
    content.blocks.push_back({.text = t("email.monthly.pay")});
  }
  if (!invoice.fapiao_notice().empty()) {
    content.blocks.push_back({.text = t("invoice.fapiao_notice")});
  }
  auto out = outbound::letter{.to = std::move(to),
                              .in = invoice.in,
                              .kind = outbound::letter_kind::monthly_invoice,
                              .content = std::move(content)};
  out.facts = {{outbound::kAttachmentFact, pdf_of(std::vector{invoice})},
               {outbound::kAttachmentNameFact, invoice.number + ".pdf"},
               {outbound::kAttachmentTypeFact, "application/pdf"}};
  if (auto xml = ubl_of(invoice); xml.size() <= outbound::kAttachmentBytesMax) {
    out.facts[outbound::kXmlAttachmentFact] = std::move(xml);
    out.facts[outbound::kXmlAttachmentNameFact] = invoice.number + ".xml";
  }
  return out;
}

}  // namespace chepiao::api::resellers
