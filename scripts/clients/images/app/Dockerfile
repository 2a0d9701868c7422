FROM nginx:alpine
ARG CLIENT
COPY index.html /usr/share/nginx/html/
RUN echo $CLIENT > /client
