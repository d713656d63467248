set(CC aztec.cc base64url.cc calendar_file.cc qr_code.cc qr_text.cc ticket_claims.cc ticket_pdf.cc ticket_seal.cc
       page_font.cc page_pen.cc rail_seal.cc rail_ticket.cc uper_reader.cc uper_writer.cc
       amount_text.cc invoice_pdf.cc invoice_terms.cc invoice_ubl.cc markup_text.cc paper_invoice.cc)
set(H aztec.h base64url.h calendar_file.h paper_ticket.h qr_code.h qr_text.h ticket_claims.h ticket_pdf.h ticket_seal.h
      rail_seal.h rail_ticket.h uper_reader.h uper_writer.h
      amount_text.h invoice_pdf.h invoice_terms.h invoice_ubl.h markup_text.h paper_invoice.h)
set(PCH NONE) # the usual headers are compiled without Pango's -pthread
